import { basename } from 'node:path';
import * as z from 'zod';
import {
  type GossipError,
  inputError,
  joinErrors,
  nearest,
  type Place,
} from '../../../base/errors/index.ts';
import { isObject } from '../../../base/schema/record.ts';
import {
  fieldError,
  type Locate,
  locateField,
  nameFromFile,
  nameProblem,
  pickReading,
  readingSpec,
} from '../../../graph/formats/index.ts';
import { CONNECT, generateSpec } from '../../../graph/generators/index.ts';
import { MEASURES, type MeasureName } from '../../../graph/measures/index.ts';
import { faultSpec, untilSpec } from '../../../model/faults/fault-spec.ts';
import {
  type NamesWith,
  SETTINGS,
  type SettingValue,
  simulationSpec,
  unwrapSchema,
} from '../../../model/settings.ts';
import { LISTABLE_SETTINGS } from '../../../simulation/plan/combinations.ts';
import { readDocuments } from '../../../simulation/requests/index.ts';
import { TABLE_FILE } from '../compare/output-files.ts';
import { expandRange } from '../flags/flags.ts';
import { oneOrMore, parseAt, sweepSchema, withKnownFields } from './lists.ts';

const { shape } = simulationSpec;
/** The names of all measures of graphs. */
export const MEASURE_NAMES = Object.keys(MEASURES) as [MeasureName, ...MeasureName[]];
const text = z.string().min(1).max(1000);
/**
 * The schema of a seed for generating graphs. Each further graph uses the next seed. The upper limit is low enough that
 * these later seeds are still safe integers.
 */
const seed = z
  .int()
  .min(0)
  .max(2 ** 52);

/** The schema of a graph family's parameter: a single value, a list, or a range as `gossip generate` accepts it. */
const swept = z
  .union(
    [z.number(), z.boolean(), text, z.array(z.number()).min(1).max(1000)],
    'it must be a value, a list such as [1, 2], or a range such as 1..10',
  )
  .optional();
const { family, seed: _, connect: __, ...parameters } = generateSpec.shape;

/** The schema of a study's `generate` entry. Its fields correspond to the flags of `gossip generate`. */
const generated = z.strictObject({
  family,
  seed: seed.default(0).describe('seed of the first graph; each later graph uses the next seed'),
  count: z
    .union(
      [z.int().min(1), text],
      'it must be a number of graphs, MxN such as 4x3 (4 parameter sets with 3 graphs each), or K/N such as 5/100 (keep 5 of 100 graphs)',
    )
    .default(1),
  near: text.optional().describe('measure and value, such as modularity=0.9'),
  connect: z.enum(CONNECT).default('edges'),
  name: text.optional(),
  values: z
    .boolean()
    .default(false)
    .describe('whether to give each node a random start value between 1 and the number of nodes'),
  ...Object.fromEntries(Object.keys(parameters).map((name) => [name, swept])),
});
export type GeneratedGraphs = z.output<typeof generated> & Readonly<Record<string, unknown>>;

const graphs = z
  .strictObject({
    file: text.optional(),
    communities: text.optional().describe('file or node attribute with the community of each node'),
    values: text.optional().describe('file or node attribute with the start value of each node'),
    ...readingSpec.shape,
    generate: generated.optional(),
  })
  .refine(
    (entry) => (entry.file === undefined) !== (entry.generate === undefined),
    'it must have exactly one of the fields "file" and "generate"',
  )
  .refine(({ file, communities }) => communities === undefined || file !== undefined, {
    path: ['communities'],
    error:
      'it can only be used together with the field "file"; generated graphs have their own communities',
  })
  .refine(({ file, values }) => values === undefined || file !== undefined, {
    path: ['values'],
    error:
      'it can only be used together with the field "file"; for generated graphs, set "values: true" under "generate"',
  })
  .superRefine((entry, context) => {
    for (const field of entry.file === undefined ? Object.keys(pickReading(entry)) : [])
      context.addIssue({
        code: 'custom',
        path: [field],
        message: 'it can only be used together with the field "file", not for generated graphs',
      });
  });
export type StudyGraphs = z.output<typeof graphs>;

/**
 * Returns the schema of a numeric setting whose values are all tried within one simulation, instead of creating one
 * simulation per value.
 */
const numbers = ({ schema }: Pick<(typeof SETTINGS)['factor'], 'schema'>) =>
  sweepSchema(schema.out.element).optional();

/** Fields of a Simulation that are parameters of algorithms. */
const parameterFields = {
  factor: numbers(SETTINGS.factor),
  favor: sweepSchema(shape.favor).optional(),
  priorPartnerFactor: numbers(SETTINGS.priorPartnerFactor),
  weightingParamA: numbers(SETTINGS.weightingParamA),
  parameters: shape.parameters.transform((given, context) => {
    const expanded = Object.entries(given).map(([name, value]) => {
      const values = [value].flat().flatMap((item): (number | string)[] => {
        const range = expandRange(item) ?? [item];
        if (typeof range !== 'string') return range;
        context.addIssue({ code: 'custom', path: [name], message: range });
        return [];
      });
      return [name, values[0] === value ? value : values];
    });
    return Object.fromEntries(expanded) as typeof given;
  }),
};

const algorithm = z.strictObject({ algorithm: oneOrMore(text), ...parameterFields });

/** Returns the schema of a percentage. Its output is a fraction: "2 %" becomes 0.02. */
const percent = (example: string) =>
  z
    .string(`write it with %, such as ${example}`)
    .regex(/^\d{1,2}(\.\d{1,6})? *%$/, `write it with %, such as ${example}`)
    .transform((written) => Number(written.replace(/ *%$/, '')) / 100)
    .refine((share) => share > 0, 'it must be above 0 %');

/**
 * The smallest number of repetitions that `until` accepts. With fewer runs, the confidence intervals miss the true
 * value too often (see e2e/statistics/until.ts).
 */
const MIN_RUNS = 20;
const runs = z.int().min(MIN_RUNS, `it must be at least ${MIN_RUNS}`).max(1_000_000);
/** The accuracy that a study requests. Runs are repeated until it is reached. */
const accuracy = z
  .strictObject({
    ratioCI: percent('2 %').describe(
      'largest acceptable half-width of the confidence interval of a speed-up, relative to the speed-up',
    ),
    confidence: percent('95 %').default(0.95),
    atLeast: runs.default(30),
    atMost: runs.default(2000),
  })
  .refine(({ atLeast, atMost }) => atLeast <= atMost, {
    path: ['atLeast'],
    error: 'it must not be above atMost',
  });
export type Accuracy = z.output<typeof accuracy>;

const ends = sweepSchema(untilSpec);
/**
 * The schema of a study's `until` field, which has two purposes. It can set the accuracy at which the study has enough
 * repetitions. It can also set the rule for when each run ends, as it does in a Simulation.
 */
const until = withKnownFields(
  z.object({ ...accuracy.shape, ...untilSpec.shape }),
  z.unknown().transform((value, context) => {
    if (Array.isArray(value)) return { ends: parseAt(ends, value, [], context) };
    if (!isObject(value)) {
      context.addIssue('it must be a map such as {ratioCI: 2 %} or {coverage: 0.99}');
      return {};
    }
    const hasEnds = Object.keys(value).some((field) => Object.hasOwn(untilSpec.shape, field));
    const { end, enough } = hasEnds
      ? Object.groupBy(Object.entries(value), ([field]) =>
          Object.hasOwn(accuracy.shape, field) ? 'enough' : 'end',
        )
      : { enough: Object.entries(value) };
    return {
      ends: end && parseAt(ends, Object.fromEntries(end), [], context),
      accuracy: enough && parseAt(accuracy, Object.fromEntries(enough), [], context),
    };
  }),
);

const lists = Object.fromEntries(
  LISTABLE_SETTINGS.map((name) => [name, sweepSchema(unwrapSchema(SETTINGS[name])).optional()]),
) as {
  [Name in (typeof LISTABLE_SETTINGS)[number]]: z.ZodOptional<
    z.ZodType<readonly SettingValue<Name>[]>
  >;
};

/** Returns the schema of a setting that has the same value in all simulations. */
function single<Name extends NamesWith<{ singleValueReason: string }>>(name: Name) {
  const { singleValueReason } = SETTINGS[name];
  const isOne = (value: unknown) => !Array.isArray(value) && expandRange(value) === null;
  const values = unwrapSchema(SETTINGS[name]) as z.ZodType<SettingValue<Name>>;
  return z
    .unknown()
    .refine(isOne, `it takes one value: ${singleValueReason}`)
    .pipe(values)
    .optional();
}

/**
 * The schema of a study file, with its algorithms, graphs and conditions. Fields that also exist in a Simulation have
 * the same names here.
 */
const studySpec = z
  .strictObject({
    name: text.optional(),
    graphs: oneOrMore(graphs, 'file').default([]),
    algorithm: oneOrMore(algorithm, 'algorithm').prefault('default'),
    ...parameterFields,
    baseline: text.optional(),
    ...lists,
    until: until.optional(),
    seed: sweepSchema(seed).optional(),
    repetitions: single('repetitions'),
    regions: single('regions'),
    roundTrip: single('roundTrip'),
    latencyUnit: single('latencyUnit'),
    latencyColumn: single('latencyColumn'),
    simulationProperties: single('simulationProperties'),
    measures: oneOrMore(
      z.enum(
        MEASURE_NAMES,
        'it must be one of the measures that the command "gossip measure" computes',
      ),
    ).optional(),
    outcome: text.optional().describe('the outcome to compare, such as "messages" or "rounds:p90"'),
    by: text.optional().describe('the setting or graph measure to plot the outcome against'),
    panels: oneOrMore(text).optional(),
    details: z.boolean().optional(),
    require: oneOrMore(text).optional().describe('limits such as rounds<=20'),
    minimize: text
      .optional()
      .describe(
        'the outcome to minimize when choosing a parameter combination, such as "messages"',
      ),
    report: text.optional().describe('file for an HTML report with figures, tables and methods'),
    figures: text
      .optional()
      .describe('folder for the main figures, as SVG and PDF, with their captions'),
    allFigures: z
      .boolean()
      .optional()
      .describe(
        'whether to write all figures to the folder given by "figures", in both one-column and two-column widths',
      ),
    table: text
      .regex(TABLE_FILE, 'it must end in .tex, .md or .csv')
      .optional()
      .describe('file for the tables, as .tex, .md or .csv'),
    history: z.enum(['rounds', 'changes', 'summaries', 'none']).default('none'),
  })
  .refine(
    ({ graphs, nodes, nodeTable }) => graphs.length > 0 || (nodes ?? nodeTable) !== undefined,
    {
      path: ['graphs'],
      error: 'it is missing: specify graphs, or a number of nodes, as in "nodes: 200"',
    },
  )
  .refine(({ repetitions, until }) => repetitions === undefined || until?.accuracy === undefined, {
    path: ['repetitions'],
    error:
      'the field "until" already determines the number of repetitions: remove one of the two fields',
  })
  .refine(({ interest, until }) => interest === undefined || until?.accuracy === undefined, {
    path: ['until'],
    error:
      'an accuracy can only be requested for speed-ups, and a study with the setting "interest" has no speed-ups: set "repetitions" instead',
  });
type Parsed = z.output<typeof studySpec>;
/**
 * The parsed fields of a study. The file's `until` is split into `until`, the requested accuracy, and `ends`, the rules
 * for when a run ends.
 */
export type StudySpec = Omit<Parsed, 'until'> & {
  readonly until?: Accuracy;
  readonly ends?: readonly SettingValue<'until'>[];
};

/** A study as read from its file. */
export interface Study {
  readonly name: string;
  readonly file: string;
  readonly spec: StudySpec;
}

/** The content of a study file, not yet validated. */
export interface StudyFile {
  readonly file: string;
  readonly fields: Readonly<Record<string, unknown>>;
  readonly locate: Locate;
}

/** Reads a study file. Throws GossipError `input` if the file is not a study. */
export async function readStudy(file: string): Promise<StudyFile> {
  const [{ value, locate }, ...more] = await readDocuments(file);
  const place = locateField(file, [], locate);
  if (more.length > 0)
    throw inputError('the file has several YAML documents: a study must be the only document', {
      place,
    });
  if (typeof value !== 'object' || Array.isArray(value) || 'apiVersion' in value!) {
    throw inputError(
      'this file is not a study (a study has top-level fields such as "graphs" and "algorithm"); to create a study, run gossip study init; to run Simulation resources, use gossip run',
      { place },
    );
  }
  return { file, fields: { ...value }, locate };
}

/** Returns the study field that the user probably meant by a field name. */
export function guessIntendedField(written: string): string {
  if (Object.hasOwn(faultSpec.shape, written)) return 'faults';
  return nearest(written, Object.keys(studySpec.shape)) ?? written;
}

/** Validates a study. Throws GossipError `input` with the file, line and field of each problem. */
export function parseStudy({ file, fields, locate }: StudyFile): Study {
  const parsed = studySpec.safeParse(fields);
  if (!parsed.success) {
    const error = fieldError(studySpec, parsed.error, fields, file, locate);
    throw joinErrors([error, ...error.others].map(withHint));
  }
  const { until, ...others } = parsed.data;
  const data = { ...others, until: until?.accuracy, ends: until?.ends };
  const { name = nameFromFile(basename(file)) } = data;
  const problem = nameProblem(name);
  if (problem === null) {
    const field = locateField(file, ['communities'], locate);
    const spec = withValues(withPlanted(data, field), locateField(file, ['start'], locate));
    return { name, file, spec };
  }
  throw inputError(`${JSON.stringify(name)} ${problem}`, {
    place: locateField(file, ['name'], locate),
  });
}

/**
 * Adds a hint to an unknown-field error if the field is named after a command-line flag. For example, the flag --loss
 * corresponds to `faults.loss` in a file, not to `loss`.
 */
function withHint(error: GossipError): GossipError {
  const { field, place } = error;
  if (field === 'live') {
    return inputError(
      'studies do not support live runs, because such runs cannot be reproduced from a seed: remove this field, or use gossip run --live --on processes, which also accepts lists of values in its flags',
      { place: place! },
    );
  }
  if (!Object.hasOwn(faultSpec.shape, field ?? '')) return error;
  return inputError(`this setting belongs under "faults": write "faults: {${field}: …}"`, {
    place: place!,
  });
}

/**
 * Defaults `communities` to `planted` if any graph entry specifies its own communities, as `gossip run --communities
 * FILE` does.
 */
function withPlanted(spec: StudySpec, place: Place): StudySpec {
  const { graphs, communities = ['planted'] } = spec;
  if (graphs.every((entry) => entry.communities === undefined)) return spec;
  if (communities.includes('planted')) return { ...spec, communities };
  throw inputError(
    'an entry of "graphs" specifies its own communities, but they are used only if the study has "communities: planted"; use that setting, or remove "communities" from the entry',
    { place },
  );
}

/** Defaults `start` to `values` if a graph specifies start values, as gossip run --values does. */
function withValues(spec: StudySpec, place: Place): StudySpec {
  const { graphs, start = ['values'] } = spec;
  if (graphs.every((entry) => entry.values === undefined)) return spec;
  if (start.includes('values')) return { ...spec, start };
  throw inputError(
    'an entry of "graphs" specifies start values, but they are used only if the study has "start: values"; use that setting, or remove "values" from the entry',
    {
      place,
    },
  );
}
