/** For tests: gives one request to each of Gossip's interfaces, in that interface's syntax. */
import { join } from 'node:path';
import { Command } from 'commander';
import { stringify } from 'yaml';
import { memoryStorage } from '../analysis/results/storage.fixture.ts';
import { GossipError, render, withPlace } from '../base/errors/index.ts';
import type { Settings } from '../base/schema/record.ts';
import { flattenPaths } from '../simulator/model/notation/lists.ts';
import { spellFlag, toFlags } from '../simulator/model/notation/to-flags.ts';
import type { PlannedSimulation } from '../simulator/plan/index.ts';
import { toYaml } from '../simulator/requests/to-yaml.ts';
import { inFolder } from './cli/command.fixture.ts';
import { runOptions } from './cli/flags/run-flags.ts';
import { planFromFlags } from './cli/run/plan-from-flags.ts';
import { openStudy } from './cli/study/open-study.ts';
import { compare } from './library/compare.ts';
import { simulate } from './library/simulate.ts';
import { prepare } from './web-ui/server/jobs/prepare.ts';
import { reader } from './web-ui/server/stored/reading.fixture.ts';
import { findApplicable, parseOffer } from './web-ui/web/views/start/applicable.ts';
import { FORM_FILE, parseForm } from './web-ui/web/views/start/form.ts';
import { createFormSettings } from './web-ui/web/views/start/settings.ts';

/** A problem as an interface reports it. `field` and `reason` are undefined if the interface does not tell them. */
export interface Reported {
  readonly text: string;
  readonly field?: string | null;
  readonly reason?: string | null;
}

/** The sorted ids of the simulations, or the problems. Null if the interface has no syntax for the request. */
export type Result = { ids: string[] } | { problems: Reported[] } | null;

const command = runOptions(new Command().argument('[paths...]'))
  .exitOverride()
  .configureOutput({ writeErr() {} });

/** Plans a command line of `gossip run`, without the program's name. */
export function planArguments(args: readonly string[]): Promise<Result> {
  try {
    command.parse(args, { from: 'user' });
  } catch (error) {
    return Promise.resolve({ problems: [{ text: (error as Error).message }] });
  }
  const plan = async () => idsOf(await planFromFlags(command.args, command.opts()));
  return attempt(plan, (error) => render(withPlace(error), spellFlag));
}

/** Plans a file of resources together with flags. */
export function planFile(yaml: string, flags: readonly string[] = []): Promise<Result> {
  return inFolder({ 'a.yaml': yaml }, (folder) =>
    planArguments([join(folder, 'a.yaml'), ...flags]),
  );
}

const offer = parseOffer(await reader(memoryStorage().storage).listStrategies({}));

/** The interfaces by name. Each takes settings with `nodes`. */
export const INTERFACES: Readonly<Record<string, (settings: Settings) => Promise<Result>>> = {
  server: (settings) => planOnServer(settings),
  async flags(settings) {
    const { flags, rest } = toFlags(settings);
    return Object.keys(rest).length > 0 ? null : planArguments(flags);
  },
  study: (settings) =>
    inFolder({ 'study.yaml': stringify(settings) }, (folder) =>
      attempt(async () => idsOf((await openStudy(join(folder, 'study.yaml'), {})).simulations)),
    ),
  simulate: (settings) => attempt(async () => idsOfRows(await simulate(settings as never))),
  compare: (settings) => attempt(async () => idsOfRows(await compare(settings as never))),
  resource: ({ name = 'one', ...spec }) => planFile(toYaml([{ name: `${name}`, spec }])),
  async form({ algorithm = 'default', name = '', parameters = {}, factor, ...settings }) {
    const fields = flattenPaths(settings);
    const named = Object.entries({ ...parameters!, ...(factor !== undefined && { factor }) });
    const entries = [
      ...Object.entries({ graph: 'none', name, ...fields }),
      ...named.map(([parameter, value]) => [`parameter.${parameter}`, value]),
      ...[algorithm].flat().map((one) => ['algorithm', one]),
    ];
    const form = parseForm(
      new URLSearchParams(entries.map(([key, value]) => [`${key}`, `${value}`])),
    );
    const applicable = findApplicable(form, offer);
    // The form hides the fields that do not apply, so nobody can fill them in.
    const isShown =
      Object.keys(fields).every((path) => path in applicable.fields) &&
      named.every(([parameter]) => applicable.parameters.has(parameter)) &&
      (algorithm === 'default' || applicable.usesAlgorithm);
    if (!isShown) return null;
    const made = createFormSettings(form, applicable);
    if (made.problems.length === 0) return planOnServer(made.settings, made.yaml);
    return { problems: made.problems.map(({ text, field }) => ({ text, field: field || null })) };
  },
};

async function planOnServer(settings: Settings, yaml = ''): Promise<Result> {
  const preparation = await prepare({
    settings: JSON.stringify(settings),
    files: yaml ? [{ name: FORM_FILE, content: new TextEncoder().encode(yaml) }] : [],
    examples: [],
    graphs: [],
    strategies: [],
    protocols: [],
    jobs: 1,
  });
  if ('problems' in preparation)
    return {
      problems: preparation.problems.map(({ text, field }) => ({ text, field: field || null })),
    };
  return { ids: distinct(preparation.simulations.map(({ folder }) => folder.slice(-8))) };
}

const distinct = (ids: readonly unknown[]) => [...new Set(ids.map(String))].sort();
const idsOf = (planned: readonly PlannedSimulation[]) =>
  distinct(planned.map(({ plan }) => plan.id));
const idsOfRows = ({ rows }: { rows: readonly { id: unknown }[] }) =>
  distinct(rows.map(({ id }) => id));

/** Converts a thrown error to problems, and hides the warnings that commands print. */
async function attempt(
  plan: () => Promise<string[]>,
  show = (error: GossipError) => error.message,
): Promise<Result> {
  const { error: print } = console;
  console.error = () => {};
  try {
    return { ids: await plan() };
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    const all = [error, ...error.others];
    return {
      problems: all.map((one) => ({ text: show(one), field: one.field, reason: one.reason })),
    };
  } finally {
    console.error = print;
  }
}
