import type { Command, Option } from 'commander';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip } from '../command.fixture.ts';
import { COMMANDS } from '../main.ts';
import { isList } from './validate-flags.ts';

/** The words that call a command, and its definition. */
interface Called {
  readonly words: readonly string[];
  readonly command: Command;
}

/**
 * Returns the subcommands to test. One family of graphs is enough, since all share their flags except for parameters.
 */
const childrenOf = (command: Command) =>
  command.name() === 'generate' ? command.commands.slice(0, 1) : command.commands;

/** Returns all commands and subcommands. */
async function allCommands(): Promise<Called[]> {
  const below = (words: readonly string[], command: Command): Called[] => [
    { words, command },
    ...childrenOf(command).flatMap((child) => below([...words, child.name()], child)),
  ];
  const loaded = Object.entries(COMMANDS).map(async ([name, load]) =>
    below(
      [name],
      (await load())(() => {}),
    ),
  );
  return (await Promise.all(loaded)).flat();
}

/** Finds a valid value for an option, among some texts and the words of its description. */
function valuesFor(option: Option): string[] {
  if (option.isBoolean() || option.negate) return [];
  const words = [
    '1',
    '2',
    'x',
    'x=1',
    'feedback,counter,2',
    'true',
    '1Gi',
    'http://localhost',
    's3://bucket',
  ];
  const choices = option.argChoices ?? option.description.split(/[\s:,(;"]+/);
  const found = [...words, ...choices].find((text) => {
    try {
      option.parseArg?.(text, undefined as never);
      return true;
    } catch {
      return false;
    }
  });
  assert.ok(found !== undefined, `a value for ${option.flags}`);
  return [found as string];
}

/** Returns the required flags of a command, with values. */
function neededBy({ options }: Command): string[] {
  const needed = options.filter(({ mandatory }) => mandatory);
  return needed.flatMap((option) => [option.long!, ...valuesFor(option)]);
}

async function refused(args: readonly string[], ...words: string[]): Promise<void> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.equal([code, stdout], [2, ''], `${args.join(' ')}: ${stderr}`);
  for (const word of words) assert.match(stderr, word);
  assert.not.match(stderr, /^ +at /m);
}

const commands = await allCommands();
/** kv/command.test.ts shows what an empty text means for these. */
const MAY_BE_EMPTY = ['kv put value', 'kv delete --prefix', 'kv list prefix', 'kv watch prefix'];
const mayBeEmpty = (...words: string[]) => MAY_BE_EMPTY.includes(words.join(' '));

/** Returns one option of each kind that the validation distinguishes. */
function sampleOptions({ options }: Command): Option[] {
  const kindOf = (option: Option) =>
    [
      option.required,
      option.optional,
      option.negate,
      isList(option),
      option.flags.includes(',…'),
    ].join();
  return [...Map.groupBy(options, kindOf).values()].map(([first]) => first);
}

test('every list flag adds a second value to the first', () => {
  const count = (values: object) => Object.values(values).flat().length;
  for (const option of commands.flatMap(({ command }) => command.options).filter(isList)) {
    const [value] = valuesFor(option);
    const once = option.parseArg(value);
    const isExact = 'isRepeatable' in option.parseArg || option.long === '--faults';
    const twice = option.parseArg(isExact ? value : `${value}2`, once);
    assert.is(count(twice), 2 * count(once), option.flags);
  }
});

for (const { words, command } of commands) {
  for (const option of sampleOptions(command)) {
    const flag = option.long!;
    const name = `gossip ${words.join(' ')} ${flag}`;
    const value = valuesFor(option);

    if (value.length > 0 && !mayBeEmpty(...words, flag)) {
      test(`${name}: rejects an empty or missing value`, async () => {
        for (const empty of [[flag, ''], [`${flag}=`], [flag, ' ']]) {
          await refused([...words, ...empty], flag, 'is empty');
        }
        if (option.required) await refused([...words, flag, flag], flag, 'has no value');
      });
    }

    if (!isList(option)) {
      test(`${name}: rejects a second value`, () =>
        refused([...words, flag, ...value, flag, ...value], flag, 'is given twice'));
    }

    if (option.flags.includes(',…')) {
      test(`${name}: rejects an empty item`, () =>
        refused([...words, flag, `${value[0]},,${value[0]}`], flag, 'empty item'));
    }
  }

  for (const [place, argument] of command.registeredArguments.entries()) {
    if (mayBeEmpty(...words, argument.name())) continue;
    test(`gossip ${words.join(' ')}: rejects an empty ${argument.name()}`, () => {
      const given = command.registeredArguments
        .filter(({ required }, index) => required || index <= place)
        .map((other) => (other === argument ? '' : 'x'));
      return refused([...words, ...neededBy(command), ...given], argument.name(), 'is empty');
    });
  }
}

test('rejects an unknown flag, and suggests another one only if it is similar', async () => {
  const owners: Record<string, string> = {
    '--namespaces': 'gossip operator',
    '--hosts': 'gossip serve, gossip runner, gossip logs',
    '--nodes':
      'gossip run, gossip best, gossip compare, gossip fuzz, gossip plan, gossip measure, gossip cluster, gossip configure, gossip runner',
  };
  for (const { words, command } of commands) {
    const args = [...words, ...neededBy(command)];
    const { stderr } = await gossip(...args, '--xyzzy');
    assert.match(stderr, "unknown option '--xyzzy'");
    assert.not.match(stderr, /did you mean/i);
    for (const { long } of sampleOptions(command)) {
      const wrong = `${long}s`;
      if (command.options.some((option) => option.long === wrong)) continue;
      const { code, stderr } = await gossip(...args, wrong);
      assert.is(code, 2);
      const owner = wrong in owners ? `it is a flag of ${owners[wrong]}; ` : '';
      if (long!.length > 5)
        assert.match(stderr, `unknown option '${wrong}'; ${owner}did you mean ${long}?`);
    }
  }
});

test('names the commands that have an unknown flag', async () => {
  await refused(
    ['run', '--namespaces'],
    'it is a flag of gossip operator; did you mean --namespace?',
  );
  await refused(
    ['node', '--hosts'],
    'it is a flag of gossip serve, gossip runner, gossip logs; did you mean --host?',
  );
});

test('suggests flags also for a single dash and for --flag=value', async () => {
  for (const wrong of ['-repetitions', '--repetition=5']) {
    await refused(['run', wrong], `unknown option '${wrong}'; did you mean --repetitions?`);
  }
});

test('rejects an unknown command, and suggests another one only if it is similar', async () => {
  await refused(['resuls'], "unknown command 'resuls'; did you mean results?");
  const { stderr } = await gossip('xyzzy');
  assert.not.match(stderr, /did you mean/i);
});

test.run();
