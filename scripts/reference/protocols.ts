/** The reference of built-in protocols and strategies, from their declarations. */
import {
  describeFeatures,
  describeSettings,
  describeStrategyParameter,
  listProtocols,
  listStrategies,
  type ProtocolRow,
} from '../../src/apps/cli/plugins/catalog.ts';
import { code, sentence, table, text } from './markdown.ts';

/** Returns the blocks of the page. */
export async function protocolsPage(): Promise<string[]> {
  const protocols = await listProtocols([]);
  const strategies = await listStrategies([]);
  return [
    '# Protocols and strategies',
    '`gossip protocols` and `gossip strategies` print the same lists, with your custom ones.',
    '## Exchange protocols',
    'They run [in rounds](../concepts/rounds.md), or in [timed simulations](../concepts/time.md) with `--latency` or `--period`.',
    table(
      ['protocol', 'what it does', 'computes', 'supports'],
      protocols
        .filter(({ timed }) => !timed)
        .map((row) => {
          const { computed, features } = describeFeatures(row);
          return [
            code(row.name),
            text(row.summary),
            computed.join(', '),
            features.map(code).join(', '),
          ];
        }),
    ),
    '## Timed protocols',
    'Set a parameter with `--parameter NAME=VALUE`. The guides on [broadcast](../guides/broadcast.md) and\n[failure detection](../guides/failure-detection.md) say what each protocol models. A broadcast protocol runs on top of a membership protocol\nwith `+`, as in `--protocol plumtree+hyparview`, and then has the parameters of both.',
    ...protocols.flatMap(timedBlocks),
    '## Strategies',
    'Choose one with `--algorithm`. [The guide](../guides/strategies.md) has their formulas.',
    table(
      ['strategy', 'what it does', 'each node must know', 'parameters (default)'],
      strategies.map(({ name, summary, knows, parameters }) => [
        code(name),
        text(summary),
        knows,
        text(Object.entries(parameters).map(describeStrategyParameter).join(', ')),
      ]),
    ),
  ];
}

function timedBlocks({ name, summary, timed }: ProtocolRow): string[] {
  if (timed === undefined) return [];
  const rows = (pairs: readonly (readonly string[])[]) =>
    pairs.map(([setting, meaning]) => [code(setting), text(meaning)]);
  const { parameters, presets, flags } = describeSettings(timed);
  return [
    `### ${name}`,
    summary.includes(':') ? `${text(summary)}.` : sentence(summary),
    table(['parameter and default', 'meaning'], rows(parameters)),
    table(['preset', 'values'], rows(presets)),
    flags && `Defaults: ${text(flags)}.`,
    timed.kinds.length === 0 ? '' : `Kinds of messages: ${timed.kinds.map(code).join(', ')}.`,
    table(['counter', 'meaning'], rows(Object.entries(timed.counters))),
  ];
}
