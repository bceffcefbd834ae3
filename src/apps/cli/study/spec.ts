import { basename } from 'node:path';
import { z } from 'zod';
import { inputError, type Place } from '../../../base/errors/index.ts';
import {
  fieldError,
  nameFromFile,
  nameProblem,
  pickReading,
  placeOf,
  readingSpec,
} from '../../../graph/formats/index.ts';
import { CONNECT, generateSpec } from '../../../graph/generators/index.ts';
import { MEASURES, type MeasureName } from '../../../graph/measures/index.ts';
import {
  type NamesWith,
  namesWhere,
  SETTINGS,
  type SettingName,
  type SettingValue,
  simulationSpec,
  valuesOf,
} from '../../../model/settings.ts';
import { readDocuments } from '../../../simulation/plan/index.ts';
import { TABLE_FILE } from '../compare/written.ts';

/**
 * Returns the schema of a field that takes one value or a list. Its output is always a list.
 *
 * @param shorthand the field of an item that a plain text sets
 */
function oneOrMore<T>(item: z.ZodType<T>, shorthand?: string): z.ZodType<readonly T[], unknown> {
  const schema = z.unknown().transform((value, context): T[] => {
    const isList = Array.isArray(value);
    const items: readonly unknown[] = isList ? value : [value];
    if (items.length === 0) context.addIssue('the list is empty: add at least one item');
    if (items.length > LONGEST) context.addIssue(`it has more than ${LONGEST} items`);
    return items.slice(0, LONGEST).flatMap((one, index) => {
      const whole = typeof one === 'string' && shorthand !== undefined ? { [shorthand]: one } : one;
      const { success, data, error } = item.safeParse(whole);
      if (success) return [data];
      for (const issue of error.issues) {
        const path = [...(isList ? [index] : []), ...(whole === one ? issue.path : [])];
        context.issues.push({ ...issue, path, input: whole } as z.core.$ZodRawIssue);
      }
      return [];
    });
  });
  // Messages about unknown fields use this to find the known ones.
  return Object.assign(schema, { unwrap: () => item });
}

const LONGEST = 1000;

const { shape } = simulationSpec;
/** The names of all measures of graphs. */
export const MEASURE_NAMES = Object.keys(MEASURES) as [MeasureName, ...MeasureName[]];
const text = z.string().min(1).max(1000);
const numbers = oneOrMore(z.number()).optional();
/** A seed for graphs. The limit leaves room for the seeds of further graphs. */
const seed = z
  .int()
  .min(0)
  .max(2 ** 52);

/** A parameter of a family: one value, or several in the syntax of gossip generate. */
const swept = z
  .union(
    [z.number(), z.boolean(), text, z.array(z.number()).min(1).max(1000)],
    'it must be a value, a list such as [1, 2], or a range such as 1..10',
  )
  .optional();
const { family, seed: _, connect: __, ...parameters } = generateSpec.shape;

/** Generated graphs. The fields are the flags of gossip generate. */
const generated = z.strictObject({
  family,
  seed: seed.default(0).describe('seed of the first graph; each further graph uses the next seed'),
  count: z.union([z.int().min(1), text], 'it must be a number, or 4x3, or 5/100').default(1),
  near: text.optional().describe('measure and value, such as modularity=0.9'),
  connect: z.enum(CONNECT).default('edges'),
  name: text.optional(),
  values: z.boolean().default(false).describe('start values from 1 to the number of nodes'),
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
    (one) => (one.file === undefined) !== (one.generate === undefined),
    'it must have either file or generate',
  )
  .refine(({ file, communities }) => communities === undefined || file !== undefined, {
    path: ['communities'],
    error: 'it requires file; generated graphs have their own communities',
  })
  .refine(({ file, values }) => values === undefined || file !== undefined, {
    path: ['values'],
    error: 'it requires file; for generated graphs, set values: true below generate',
  })
  .superRefine((one, context) => {
    for (const field of one.file === undefined ? Object.keys(pickReading(one)) : [])
      context.addIssue({
        code: 'custom',
        path: [field],
        message: 'it requires file; generated graphs are not read',
      });
  });
export type StudyGraphs = z.output<typeof graphs>;

/** Fields of a Simulation that are parameters of algorithms. */
const parameterFields = {
  factor: numbers,
  favor: shape.favor,
  priorPartnerFactor: numbers,
  weightingParamA: numbers,
  parameters: shape.parameters,
};

const algorithm = z.strictObject({ algorithm: text, ...parameterFields });

/** Returns the schema of a percentage. Its output is a fraction: "2 %" becomes 0.02. */
const percent = (example: string) =>
  z
    .string(`write it with %, such as ${example}`)
    .regex(/^\d{1,2}(\.\d{1,6})? *%$/, `write it with %, such as ${example}`)
    .transform((written) => Number(written.replace(/ *%$/, '')) / 100)
    .refine((share) => share > 0, 'it must be above 0 %');

/** Minimum number of runs. With fewer, the intervals miss the true value too often (e2e/statistics/until.ts). */
const FEWEST = 20;
const runs = z.int().min(FEWEST, `it must be at least ${FEWEST}`).max(1_000_000);
/** The accuracy that determines the number of repetitions. */
const until = z
  .strictObject({
    ratioCI: percent('2 %').describe('maximum half width of the interval of a ratio'),
    confidence: percent('95 %').default(0.95),
    atLeast: runs.default(30),
    atMost: runs.default(2000),
  })
  .refine(({ atLeast, atMost }) => atLeast <= atMost, {
    path: ['atLeast'],
    error: 'it must not be above atMost',
  });
export type Accuracy = z.output<typeof until>;

/** The order of these settings is in the names of stored simulations. All others follow in the order of the table. */
const FIRST = [
  'schedule',
  'aggregate',
  'start',
  'source',
  'redraw',
  'communities',
  'seed',
] as const;
/** The settings that may have several values. All algorithms run with each combination. */
export const LISTED = [
  ...new Set([...FIRST, ...namesWhere(({ role, inStudy }) => role !== 'parameter' && !inStudy)]),
] as Exclude<SettingName, NamesWith<{ role: 'parameter' } | { inStudy: string }>>[];
/** The settings that have the same value in all simulations. */
export const SINGLE = namesWhere(({ inStudy }) => inStudy === 'one') as NamesWith<{
  inStudy: 'one';
}>[];

const lists = Object.fromEntries(
  LISTED.map((name) => [name, oneOrMore(valuesOf(SETTINGS[name])).optional()]),
) as { [Name in (typeof LISTED)[number]]: z.ZodOptional<z.ZodType<readonly SettingValue<Name>[]>> };
const singles = Object.fromEntries(
  SINGLE.map((name) => [name, valuesOf(SETTINGS[name]).optional()]),
) as { [Name in (typeof SINGLE)[number]]: z.ZodOptional<z.ZodType<SettingValue<Name>>> };

/** The fields of a study file: algorithms, graphs and conditions. They have the names of Simulation fields. */
const studySpec = z
  .strictObject({
    name: text.optional(),
    graphs: oneOrMore(graphs, 'file'),
    algorithm: oneOrMore(algorithm, 'algorithm'),
    ...parameterFields,
    baseline: text.optional(),
    until: until.optional(),
    ...lists,
    seed: oneOrMore(seed).optional(),
    ...singles,
    measures: oneOrMore(z.enum(MEASURE_NAMES, 'it must be a measure of gossip measure')).optional(),
    outcome: text.optional().describe('what to compare, such as messages or rounds:p90'),
    by: text.optional().describe('the setting or graph measure to draw the outcome against'),
    panels: oneOrMore(text).optional(),
    details: z.boolean().optional(),
    report: text.optional().describe('file for an HTML report with figures, tables and methods'),
    figures: text.optional().describe('folder for the figures, as SVG and PDF'),
    table: text
      .regex(TABLE_FILE, 'it must end in .tex, .md or .csv')
      .optional()
      .describe('file for the tables, as .tex, .md or .csv'),
    history: z.enum(['rounds', 'changes', 'summaries', 'none']).default('none'),
  })
  .refine(({ repetitions, until }) => repetitions === undefined || until === undefined, {
    path: ['repetitions'],
    error: 'until already determines the number: remove one of them',
  })
  .refine(({ interest, until }) => interest === undefined || until === undefined, {
    path: ['until'],
    error: 'it needs speed-ups, which do not exist if nodes lose interest: set repetitions instead',
  });
export type StudySpec = z.output<typeof studySpec>;

/** A study as read from its file. */
export interface Study {
  readonly name: string;
  readonly file: string;
  readonly spec: StudySpec;
}

/** Reads a study file. Throws GossipError `input` with the file, line and field of the problem. */
export async function readStudy(file: string): Promise<Study> {
  const [{ value, locate }, ...more] = await readDocuments(file);
  const place = placeOf(file, [], locate);
  if (more.length > 0)
    throw inputError('the file has several documents: a study must be the only one', { place });
  if (typeof value !== 'object' || Array.isArray(value) || 'apiVersion' in value!) {
    throw inputError(
      'this is not a study, which has fields such as graphs and algorithm; create one with gossip study init, or run Simulations with gossip run',
      { place },
    );
  }
  const parsed = studySpec.safeParse(value);
  if (!parsed.success) throw fieldError(studySpec, parsed.error, value, file, locate);
  const { name = nameFromFile(basename(file)) } = parsed.data;
  const problem = nameProblem(name);
  if (problem === null) {
    const field = placeOf(file, ['communities'], locate);
    const spec = withValues(withPlanted(parsed.data, field), placeOf(file, ['start'], locate));
    return { name, file, spec };
  }
  throw inputError(`${JSON.stringify(name)} ${problem}`, {
    place: placeOf(file, ['name'], locate),
  });
}

/** Selects planted communities if a graph has a file with communities, as gossip run --communities FILE does. */
function withPlanted(spec: StudySpec, place: Place): StudySpec {
  const { graphs, communities = ['planted'] } = spec;
  if (graphs.every((one) => one.communities === undefined)) return spec;
  if (communities.includes('planted')) return { ...spec, communities };
  throw inputError(
    'a graph has a file with communities, which only planted uses: set communities: planted, or remove the file',
    { place },
  );
}

/** Selects the start `values` if a graph names start values, as gossip run --values does. */
function withValues(spec: StudySpec, place: Place): StudySpec {
  const { graphs, start = ['values'] } = spec;
  if (graphs.every((one) => one.values === undefined)) return spec;
  if (start.includes('values')) return { ...spec, start };
  throw inputError('a graph has values, which only start: values uses: set that, or remove them', {
    place,
  });
}
