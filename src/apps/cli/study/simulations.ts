import { dirname } from 'node:path';
import { resolveBaseline } from '../../../analysis/compare/index.ts';
import {
  collectErrors,
  type GossipError,
  inputError,
  joinErrors,
  spellError,
  spellYaml,
} from '../../../base/errors/index.ts';
import { locateField } from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { readNodeTables } from '../../../graph/node-data/read-node-table.ts';
import { namesWhere } from '../../../model/settings.ts';
import type { Strategies } from '../../../model/strategies/index.ts';
import { readLatencyTables } from '../../../simulation/networks/latency/read-table.ts';
import { LISTABLE_SETTINGS, planCombinations } from '../../../simulation/plan/combinations.ts';
import {
  type Overrides,
  type PlannedSimulation,
  type Planning,
  summarizeReadGraphs,
} from '../../../simulation/plan/index.ts';
import { parameterNames } from '../../../simulation/plan/model/executions.ts';
import { plainSimulation } from '../../../simulation/requests/index.ts';
import { checkAnswerable, checkQuestion, type QuestionFlags } from '../compare/question.ts';
import type { CodeFlags } from '../flags/code-folders.ts';
import { listFlag } from '../flags/flags.ts';
import { fileContext, notice, printRead } from '../terminal/print.ts';
import { openStudyCode } from './code.ts';
import { loadStudyGraphs, pathFrom } from './graphs.ts';
import {
  guessIntendedField,
  parseStudy,
  readStudy,
  type Study,
  type StudyFile,
  type StudySpec,
} from './spec.ts';

/** A fixed seed, so that a study file alone determines the results. */
const DEFAULT_SEED = 1;

/**
 * A study and its planned simulations. If the study requests an accuracy with `until`, the simulations are planned with
 * the maximum number of repetitions (`until.atMost`).
 */
export interface PlannedStudy {
  readonly study: Study;
  readonly simulations: readonly PlannedSimulation[];
}

/**
 * Reads a study and plans its simulations. The simulations get the same ids and folders as if the same lists of values
 * had been passed to `gossip run`.
 *
 * One problem may hide another. To report them all, the study is planned again after each error, without the field that
 * caused the error.
 *
 * @throws GossipError `input` with all problems
 */
export async function planStudy(file: string, flags: CodeFlags): Promise<PlannedStudy> {
  const { read, strategies } = openStudyCode(await readStudy(file), flags);
  const fields = { ...read.fields };
  const errors: GossipError[] = [];
  const removed: string[] = [];
  let graphs: readonly GraphSource[] | undefined;
  for (;;) {
    const found: GossipError[] = [];
    // If there are no usable graphs, fill the `graphs` field with a placeholder, so that the other fields can still be
    // validated.
    const given =
      graphs?.length === 0 && (fields.nodes ?? fields.nodeTable) === undefined
        ? { ...fields, graphs: 'none' }
        : fields;
    const study = await collectErrors(found, () => parseStudy({ ...read, fields: given }));
    if (study) graphs ??= await loadStudyGraphs(study, read.locate, errors);
    const planning =
      study &&
      (await collectErrors(found, () => planStudySimulations(study, graphs!, strategies, found)));
    if (study && planning && errors.length + found.length === 0) {
      const { planned: simulations, warnings } = planning;
      printRead(
        summarizeReadGraphs(
          graphs!,
          simulations.map(({ plan }) => plan),
        ),
      );
      for (const warning of warnings) notice(warning);
      return { study, simulations };
    }
    const placed = found.map((error) => (study ? locateError(error, read) : error));
    // Skip follow-up errors, which occur only because a field was removed and are not problems in the file itself.
    const isFollowUp = ({ words, field }: GossipError) =>
      removed.some((name) => `${field} ${words}`.includes(name));
    for (const error of placed) if (!study || !isFollowUp(error)) errors.push(error);
    const named = placed.flatMap(({ field }) => [field, field?.split(/[.[]/)[0]]);
    const wrong = Object.keys(fields).filter((name) => named.includes(name));
    if (graphs === undefined && (fields.graphs ?? fields.nodes ?? fields.nodeTable) === undefined)
      wrong.push('graphs');
    if (wrong.length === 0) break;
    for (const name of wrong) delete fields[name];
    removed.push(...wrong.map(guessIntendedField));
    if (wrong.includes('graphs')) graphs = [];
  }
  if (graphs?.length) printRead(summarizeReadGraphs(graphs, []));
  const lineOf = ({ place }: GossipError) => (place?.file === file && place.line) || Infinity;
  throw joinErrors(errors.toSorted((a, b) => lineOf(a) - lineOf(b) || 0));
}

/** Adds a position in the study file to a planning error. The position is that of the field that caused the error. */
function locateError(error: GossipError, { file, fields, locate }: StudyFile): GossipError {
  const { place, words, message } = spellError(error, spellYaml);
  const path = error.field?.replace(/^spec\./, '') ?? '';
  const unprefixed = words.startsWith(`${path}: `) ? words.slice(path.length + 2) : words;
  const text = place === null || place.file === file ? unprefixed : message;
  const keys = [...path.matchAll(/\[(\d+)\]|[^.[]+/g)].map(([key, index]) =>
    index ? +index : key,
  );
  if (Object.hasOwn(fields, keys[0])) {
    const isListed = Array.isArray(fields[keys[0]]);
    // The planner treats a single value as a list of one item. If the file has no list here, drop the list index from
    // the path.
    const known = isListed || typeof keys[1] !== 'number' ? keys : keys.toSpliced(1, 1);
    return inputError(text, { place: locateField(file, known, locate) });
  }
  // The error is about a field that is not in the file, so it was caused by a default value or by an algorithm's
  // parameter. Point to a related field that is in the file.
  const named = text.match(/\w+/g)?.find((word) => Object.hasOwn(fields, word));
  const other = /^(parameters|factor|favor|prior|weighting)/.test(path) ? 'algorithm' : named;
  if (path === '' || other === undefined) return inputError(text, { place: file });
  return inputError(other === named ? text : `${path}: ${text}`, {
    place: locateField(file, [other], locate),
  });
}

/** Plans the simulations of a study, and adds their problems to `errors`. */
async function planStudySimulations(
  { name, file, spec }: Study,
  graphs: readonly GraphSource[],
  strategies: Strategies,
  errors: GossipError[],
): Promise<Planning | undefined> {
  const names = spec.algorithm.flatMap(({ algorithm }) => algorithm);
  async function check(field: string, value: string, load: (value: string) => unknown) {
    const found: GossipError[] = [];
    await collectErrors(found, () => load(value));
    const hint =
      value.includes(',') && !['outcome', 'by', 'minimize'].includes(field)
        ? `; write a list as [${listFlag(value).join(', ')}]`
        : '';
    // Remove the flag from the start of the message, because the error names the study field instead.
    for (const { message } of found)
      errors.push(inputError(`${message.replace(/^--\w+ /, '')}${hint}`, { field }));
  }
  for (const [index, { algorithm }] of spec.algorithm.entries())
    for (const algorithmName of algorithm)
      await check(`algorithm[${index}]`, algorithmName, (it) => strategies.load(it));
  for (const [index, protocolName] of spec.protocol?.entries() ?? [])
    await check(`protocol[${index}]`, protocolName, (it) => strategies.protocols.load(it));
  /**
   * Runs `test` on each question field (outcome, by, minimize, panels and require) separately, so that an error in one
   * field does not hide errors in the others.
   */
  async function checkEach(test: (question: QuestionFlags) => void) {
    for (const field of ['outcome', 'by', 'minimize'] as const)
      if (spec[field] !== undefined) await check(field, spec[field], (it) => test({ [field]: it }));
    for (const field of ['panels', 'require'] as const) {
      for (const [index, item] of spec[field]?.entries() ?? [])
        await check(`${field}[${index}]`, item, (it) => test({ [field]: [it] }));
    }
  }
  // Validate the question fields now only for round-based studies. In a timed study, the available outcomes depend on
  // the protocols, so these fields are validated after planning.
  if ((spec.protocol ?? spec.latency ?? spec.period) === undefined) await checkEach(checkQuestion);
  const isProtocol = (name: string) => spec.protocol?.includes(name) ?? name === 'push-pull';
  if (spec.baseline !== undefined && !names.includes(spec.baseline) && !isProtocol(spec.baseline)) {
    const choices = [...new Set(names)].join(', ');
    const words = `${spec.baseline} is not an algorithm of the study: choose one of ${choices}`;
    errors.push(inputError(words, { field: 'baseline' }));
  }
  if (errors.length > 0) return undefined;
  const groups = await groupAlgorithms(spec, strategies, errors);
  if (graphs.length === 0 && (spec.nodes ?? spec.nodeTable) === undefined) return undefined;
  const { ends: until, seed = DEFAULT_SEED } = spec;
  const files = fileContext((path) => pathFrom(dirname(file), path));
  const planning = await planCombinations({
    resources: { graphs, simulations: [plainSimulation(name, file)] },
    strategies,
    tables: await readLatencyTables(spec.latency, spec, files),
    nodeTables: await readNodeTables(spec.nodeTable, files),
    values: {
      ...Object.fromEntries(LISTABLE_SETTINGS.map((field) => [field, spec[field]])),
      until,
      seed,
    },
    groups,
  });
  const different = new Map(planning.problems.map(({ error }) => [error.message, error]));
  errors.push(...different.values());
  const plans = planning.planned.map(({ plan }) => plan);
  if (errors.length === 0) await checkEach((question) => checkAnswerable(plans, question));
  if (errors.length === 0 && spec.baseline !== undefined)
    await check('baseline', spec.baseline, (it) => resolveBaseline(plans, it));
  return planning;
}

type Given = Readonly<Record<string, unknown>>;

const FIELDS = ['factor', 'favor', 'priorPartnerFactor', 'weightingParamA'] as const;
type WithParameters = Pick<StudySpec, (typeof FIELDS)[number] | 'parameters'>;

/**
 * Groups the algorithms of a study. Algorithms without parameter overrides form one group, and each entry with
 * overrides forms a separate group. Study-wide parameters apply to all algorithms that accept them.
 *
 * @param errors receives an error for each study-wide parameter that no algorithm accepts
 */
async function groupAlgorithms(
  spec: StudySpec,
  strategies: Strategies,
  errors: GossipError[],
): Promise<readonly Overrides[]> {
  const given: Given = { ...spec, repetitions: spec.repetitions ?? spec.until?.atMost };
  const singles = namesWhere(({ singleValueReason }) => singleValueReason).filter(
    (name) => given[name] !== undefined,
  );
  const common = Object.fromEntries(singles.map((name) => [name, given[name]]));
  const used = new Set<string>();
  async function usedBy(algorithms: readonly string[], values: Given): Promise<Given> {
    const names: string[] = [];
    for (const algorithm of algorithms) {
      const loaded = await strategies.load(algorithm);
      names.push(...Object.keys(loaded.parameters));
    }
    for (const protocol of spec.protocol ?? []) {
      names.push(...parameterNames(await strategies.protocols.load(protocol)).keys());
    }
    const entries = Object.entries(values).filter(([name]) => names.includes(name));
    for (const [name] of entries) used.add(name);
    return Object.fromEntries(entries);
  }
  const isPlain = (entry: WithParameters) =>
    Object.keys({ ...pickParameterFields(entry), ...entry.parameters }).length === 0;
  const plain = spec.algorithm.filter(isPlain).flatMap(({ algorithm }) => algorithm);
  const groups: Overrides[] = [];
  for (const { algorithms, own } of [
    ...(plain.length > 0 ? [{ algorithms: plain, own: { parameters: {} } }] : []),
    ...spec.algorithm
      .filter((entry) => !isPlain(entry))
      .map((entry) => ({ algorithms: entry.algorithm, own: entry })),
  ]) {
    groups.push({
      algorithms,
      fields: {
        ...common,
        ...(await usedBy(algorithms, pickParameterFields(spec))),
        ...pickParameterFields(own),
      },
      parameters: { ...(await usedBy(algorithms, spec.parameters)), ...own.parameters },
      written: (field) => field,
    });
  }
  const parameters = Object.keys({ ...pickParameterFields(spec), ...spec.parameters });
  for (const name of parameters.filter((parameter) => !used.has(parameter))) {
    const field = Object.hasOwn(spec.parameters, name) ? `parameters.${name}` : name;
    const owners = spec.protocol === undefined ? 'algorithms' : 'algorithms and protocols';
    errors.push(inputError(`none of the ${owners} has this parameter: remove it`, { field }));
  }
  return groups;
}

function pickParameterFields(from: WithParameters): Given {
  const given = FIELDS.filter((field) => from[field] !== undefined);
  return Object.fromEntries(given.map((field) => [field, from[field]]));
}
