import { inputError } from '../../../base/errors/index.ts';
import { nameProblem } from '../../../graph/formats/index.ts';
import type { HistoryKind, Overrides } from '../../../simulation/plan/index.ts';
import { type FaultFlags, faultsOfFlags } from './fault-flags.ts';

/** The flags of `gossip run` and `gossip runner` for simulations and results, as commander parses them. */
export interface RunFlags extends FaultFlags {
  readonly algorithm?: readonly string[];
  readonly repetitions?: number;
  readonly factor?: number[];
  readonly favor?: string;
  readonly priorPartnerFactor?: number[];
  readonly weightingParamA?: number[];
  readonly parameter?: Record<string, (number | string)[]>;
  readonly aggregate?: string;
  readonly protocol?: string;
  readonly fanOut?: number;
  readonly interest?: { readonly after: string; readonly by: string; readonly k: number };
  readonly sources?: number;
  readonly schedule?: string;
  readonly clock?: { readonly rate: string | number };
  readonly orderNodes?: string;
  readonly start?: string;
  readonly source?: string;
  readonly redraw?: string;
  readonly communities?: string;
  readonly randomInitialization?: boolean;
  readonly visualize?: boolean;
  readonly tolerance?: number;
  readonly maxRounds?: number;
  readonly measureDecimals?: number;
  readonly seed?: number;
  readonly name?: string;
  readonly strategies?: string;
  readonly protocols?: string;
  readonly exact?: boolean;
  readonly sample?: number;
  readonly jobs: number;
  readonly from?: string;
  readonly results?: string;
  readonly resume?: boolean;
  readonly history?: HistoryKind;
  readonly format: 'table' | 'json' | 'csv';
  readonly baseline?: string;
  readonly withMeasures?: readonly string[];
}

/** Flags that have the name of a field in a Simulation's spec. */
const FIELDS = [
  'repetitions',
  'factor',
  'favor',
  'priorPartnerFactor',
  'weightingParamA',
  'protocol',
  'fanOut',
  'interest',
  'aggregate',
  'schedule',
  'clock',
  'orderNodes',
  'start',
  'source',
  'sources',
  'until',
  'redraw',
  'communities',
  'randomInitialization',
  'visualize',
  'tolerance',
  'maxRounds',
  'measureDecimals',
  'seed',
] as const;

/**
 * Returns what the flags override in Simulations.
 *
 * @throws GossipError `input` for an invalid --name
 */
export function overridesOf(flags: RunFlags): Overrides {
  const faults = faultsOfFlags(flags);
  return {
    name: nameOf(flags),
    algorithms: flags.algorithm,
    fields: {
      ...Object.fromEntries(
        FIELDS.filter((field) => flags[field] !== undefined).map((field) => [field, flags[field]]),
      ),
      ...(faults !== undefined && { faults }),
    },
    parameters: flags.parameter ?? {},
    written: (field) => (field === 'parameters' ? '--parameter' : written(field)),
  };
}

/** Returns the given flags that define a simulation, as written on the command line ("--max-rounds"). */
export function simulationFlags(flags: RunFlags): string[] {
  const names = [
    ...[...FIELDS, 'loss', 'crash', 'partition'],
    ...['algorithm', 'parameter', 'name', 'sample', 'history'],
  ] as (keyof RunFlags)[];
  return names.filter((name) => flags[name] !== undefined).map(written);
}

/** Returns a flag as written on the command line. */
function written(name: string): string {
  return `--${name.replace('faults.', '').replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

function nameOf({ name }: RunFlags): string | undefined {
  const problem = name === undefined ? null : nameProblem(name);
  if (problem !== null) throw inputError(`--name: ${JSON.stringify(name)} ${problem}`);
  return name;
}
