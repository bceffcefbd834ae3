import { basename } from 'node:path';
import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import { orOne } from '../../base/schema/index.ts';
import { isRecord, type Settings } from '../../base/schema/record.ts';
import { nearest } from '../../base/text/index.ts';
import {
  fieldError,
  type Locate,
  locateField,
  nameFromFile,
  pickReading,
  readingSpec,
} from '../../graph/formats/index.ts';
import { CONNECT, generateSpec } from '../../graph/generators/index.ts';
import { MEASURES, type MeasureName } from '../../graph/measures/index.ts';
import { untilSpec } from '../model/faults/fault-spec.ts';
import { namesWhere } from '../model/settings.ts';
import { parseRequest, type Request, readDocuments } from '../requests/index.ts';

/** The names of all measures of graphs. */
export const MEASURE_NAMES = Object.keys(MEASURES) as [MeasureName, ...MeasureName[]];
/** Matches the names of the files that the tables of a comparison can be written to. */
export const OUTPUT_TABLE = /\.(tex|md|csv)$/;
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

/** Returns the schema of a percentage. Its output is a fraction: "2 %" becomes 0.02. */
const percent = (example: string) =>
  z
    .string(`write it with %, such as ${example}`)
    .regex(/^\d{1,2}(\.\d{1,6})? *%$/, `write it with %, such as ${example}`)
    .transform((written) => Number(written.replace(/ *%$/, '')) / 100)
    .refine((share) => share > 0, 'it must be above 0 %');

/**
 * The smallest number of repetitions that `until` accepts. With fewer runs, the confidence intervals miss the true
 * value too often (see e2e/analysis/statistics/until.ts).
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

const oneOrMore = <T extends z.ZodType>(item: T) =>
  orOne(z.array(item).min(1, 'the list is empty: add at least one item').max(1000));
/** A path is shorthand for an entry with only a file. */
const graphEntry = z.preprocess(
  (entry) => (typeof entry === 'string' ? { file: entry } : entry),
  graphs,
);

/** The schema of the fields that only a study has. Its other fields are the settings of a request. */
const studySpec = z.object({
  graphs: oneOrMore(graphEntry).default([]),
  baseline: text.optional(),
  until: accuracy.optional(),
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
    .describe('the outcome to minimize when choosing a parameter combination, such as "messages"'),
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
    .regex(OUTPUT_TABLE, 'it must end in .tex, .md or .csv')
    .optional()
    .describe('file for the tables, as .tex, .md or .csv'),
  history: z.enum(['rounds', 'changes', 'summaries', 'none']).default('none'),
});

/** The parsed fields that only a study has. `until` is the requested accuracy. */
export type StudySpec = z.output<typeof studySpec>;

/** The names of all fields of a study. */
export const STUDY_FIELDS = [
  'name',
  ...new Set([
    ...namesWhere(({ isInStudy }) => isInStudy !== false),
    ...Object.keys(studySpec.shape),
  ]),
];

/** A fixed seed, so that a study file alone determines the results. */
const DEFAULT_SEED = 1;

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

/** Validates the fields that only a study has. Throws GossipError `input` with the line and field of each problem. */
export function parseStudySpec({ file, fields, locate }: StudyFile): StudySpec {
  const given = { ...fields, until: splitUntil(fields.until).accuracy };
  const { data, error } = studySpec.safeParse(given);
  if (error !== undefined) throw fieldError(studySpec, error, given, file, locate);
  const [field, problem] = findConflict(fields, data) ?? [];
  if (field === undefined) return data;
  throw inputError(problem!, { place: locateField(file, [field], locate) });
}

function findConflict(
  fields: Settings,
  { graphs, until }: StudySpec,
): [field: string, problem: string] | null {
  if (graphs.length === 0 && (fields.nodes ?? fields.nodeTable) === undefined)
    return [
      'graphs',
      'this field is missing: specify graphs, or a number of nodes, as in "nodes: 200"',
    ];
  if (until !== undefined && fields.repetitions !== undefined)
    return [
      'repetitions',
      'the field "until" already determines the number of repetitions: remove one of the two fields',
    ];
  if (until !== undefined && fields.interest !== undefined)
    return [
      'until',
      'an accuracy can only be requested for speed-ups, and a study with the setting "interest" has no speed-ups: set "repetitions" instead',
    ];
  const unused = NODE_DATA.find(
    ({ data, field, value }) =>
      graphs.some((entry) => entry[data] !== undefined) &&
      ![fields[field] ?? value].flat().includes(value),
  );
  if (unused === undefined) return null;
  const { data, field, value } = unused;
  return [
    field,
    `an entry of "graphs" has "${data}", which is used only with "${field}: ${value}": use that setting, or remove "${data}" from the entry`,
  ];
}

/** The data that an entry of `graphs` can add to its nodes, and the setting that makes a simulation use it. */
const NODE_DATA = [
  { data: 'communities', field: 'communities', value: 'planted' },
  { data: 'values', field: 'start', value: 'values' },
] as const;

/**
 * Validates the settings of a study, and fills in the study's defaults.
 *
 * @param spec the other fields, if they are valid
 * @throws GossipError `input` with the line and field of each problem
 */
export function parseStudyRequest({ file, fields, locate }: StudyFile, spec?: StudySpec): Request {
  const implied = NODE_DATA.filter(({ data }) =>
    spec?.graphs.some((entry) => entry[data] !== undefined),
  );
  const settings = {
    name: nameFromFile(basename(file)),
    seed: DEFAULT_SEED,
    repetitions: spec?.until?.atMost,
    ...Object.fromEntries(implied.map(({ field, value }) => [field, value])),
    ...fields,
    until: splitUntil(fields.until).ends,
  };
  return parseRequest(settings, {
    known: STUDY_FIELDS,
    // The messages already name their settings.
    locate: (path) => ({ file, line: locateField(file, path, locate).line }),
  });
}

/**
 * A study's `until` has two purposes. It can set the accuracy at which the study has enough repetitions. It can also
 * set the rule for when each run ends, as it does in a Simulation.
 */
function splitUntil(until: unknown): { accuracy?: Settings; ends?: unknown } {
  if (!isRecord(until)) return { ends: until };
  const names = Object.keys({ ...accuracy.shape, ...untilSpec.shape });
  const isAccuracy = (name: string) => Object.hasOwn(accuracy.shape, nearest(name, names) ?? name);
  const { enough, ends } = Object.groupBy(Object.entries(until), ([name]) =>
    isAccuracy(name) ? 'enough' : 'ends',
  );
  return { accuracy: enough && Object.fromEntries(enough), ends: ends && Object.fromEntries(ends) };
}
