import { dirname } from 'node:path';
import {
  collectErrors,
  copyError,
  type GossipError,
  inputError,
  joinErrors,
  type Message,
  msg,
  partsOf,
  render,
  type Spelling,
  spellError,
  withPlace,
} from '../../base/errors/index.ts';
import { locateField } from '../../graph/formats/index.ts';
import type { FileContext } from '../../graph/formats/tables/table-file.ts';
import type { GraphSource } from '../../graph/index.ts';
import { isAllKeyword, resolveAlgorithmName } from '../../strategies/index.ts';
import type { Strategies } from '../model/strategies.ts';
import {
  findFileOrderGraphs,
  type PlannedSimulation,
  type Planning,
  planResources,
  type SimulationPlan,
  summarizeReadGraphs,
} from '../plan/index.ts';
import { plainSimulation, type Request, readTables } from '../requests/index.ts';
import { describeList } from '../requests/list-values.ts';
import { listTableFiles } from '../requests/read-tables.ts';
import { cachedEigenvector } from '../run/measures.ts';
import { loadStudyGraphs, pathFrom } from './graphs.ts';
import {
  parseStudyRequest,
  parseStudySpec,
  type Study,
  type StudyFile,
  type StudySpec,
} from './spec.ts';

/**
 * A study and its planned simulations. If the study requests an accuracy with `until`, the simulations are planned with
 * the maximum number of repetitions (`until.atMost`).
 */
export interface PlannedStudy {
  readonly study: Study;
  readonly simulations: readonly PlannedSimulation[];
}

/** The fields of a study that say how to compare its results. */
type Question = Pick<StudySpec, 'outcome' | 'by' | 'minimize' | 'panels' | 'require'>;

/** What planning needs from its caller. The checks belong to the analysis layer, and throw GossipError `input`. */
interface StudyContext {
  readonly strategies: Strategies;
  readonly spell: Spelling;
  /** Whether the user asked for details. */
  readonly isExplained?: boolean;
  notice(text: Message): void;
  /** Receives a summary of each input file. */
  onRead(line: string): void;
  /** Checks a question about rounds, without knowing the simulations. */
  checkQuestion(question: Question): void;
  checkAnswerable(plans: readonly SimulationPlan[], question: Question): void;
  /** Returns the canonical name of the baseline. */
  checkBaseline(plans: readonly SimulationPlan[], name: string): string;
}

/**
 * Plans the simulations of a study. They get the same ids and folders as if the same lists of values had been passed
 * to `gossip run`.
 *
 * @throws GossipError `input` with all problems of single fields, or else all problems of their combinations
 */
export async function planStudy(read: StudyFile, context: StudyContext): Promise<PlannedStudy> {
  const { file } = read;
  const { strategies, spell, notice, onRead, checkQuestion, checkAnswerable, checkBaseline } =
    context;
  const errors: GossipError[] = [];
  const spec = await collectErrors(errors, () => parseStudySpec(read));
  const request = await collectErrors(errors, () => parseStudyRequest(read, spec));
  const tables = request ? listTableFiles(request) : [];
  const graphs = spec
    ? await loadStudyGraphs({ file, spec }, tables, read.locate, errors, notice)
    : [];
  const names = strategies.names();
  await checkEach(
    read,
    ['algorithm'],
    errors,
    (name) => isAllKeyword(name, names) || strategies.load(resolveAlgorithmName(name, names)),
  );
  await checkEach(read, ['protocol'], errors, (name) => strategies.protocols.load(name));
  // The outcomes of a timed study depend on its protocols, so its question is only checked after planning.
  const { protocol, latency, period } = read.fields;
  if (spec && (protocol ?? latency ?? period) === undefined)
    await checkQuestionFields(read, errors, checkQuestion);
  const planning =
    errors.length === 0
      ? await collectErrors(errors, () =>
          planRequest(read, request!, graphs, spec!.baseline, context),
        )
      : undefined;
  errors.push(...(planning?.problems.map(({ error }) => error) ?? []));
  const plans = planning?.planned.map(({ plan }) => plan) ?? [];
  if (errors.length === 0) {
    await checkQuestionFields(read, errors, (question) => checkAnswerable(plans, question));
    await checkEach(read, ['baseline'], errors, (name) => checkBaseline(plans, name));
  }
  const inFileOrder = findFileOrderGraphs(plans, context.isExplained);
  for (const line of summarizeReadGraphs(graphs, plans, inFileOrder)) onRead(render(line, spell));
  if (errors.length > 0) {
    const lineOf = ({ place }: GossipError) => (place?.file === file && place.line) || Infinity;
    const located = errors.map((error) => spellError(locateError(error, read), spell));
    throw joinErrors(located.toSorted((a, b) => lineOf(a) - lineOf(b) || 0));
  }
  for (const warning of planning!.warnings) notice(render(warning, spell));
  // The id of a study covers its baseline, and must not depend on the spelling.
  const baseline = spec!.baseline && checkBaseline(plans, spec!.baseline);
  const study = { name: request!.name!, file, spec: { ...spec!, baseline } };
  return { study, simulations: planning!.planned };
}

async function planRequest(
  { file }: StudyFile,
  request: Request,
  graphs: readonly GraphSource[],
  baseline: string | undefined,
  { strategies, spell, notice, onRead }: StudyContext,
): Promise<Planning> {
  const files: FileContext = {
    pathOf: (path) => pathFrom(dirname(file), path),
    onRead: (line) => onRead(render(line, spell)),
    warn: (text) => notice(render(text, spell)),
  };
  return planResources({
    resources: { graphs, simulations: [plainSimulation(request.name!, file)] },
    ...(await readTables(request, files)),
    strategies,
    request,
    baseline,
    eigenvector: cachedEigenvector,
  });
}

/** Calls `test` for each name in these fields, so that one error neither hides the others nor loses its line. */
async function checkEach(
  { file, fields, locate }: StudyFile,
  names: readonly string[],
  errors: GossipError[],
  test: (value: string, field: string) => unknown,
): Promise<void> {
  for (const name of names) {
    for (const [index, value] of [fields[name]].flat().entries()) {
      if (typeof value !== 'string') continue;
      const found: GossipError[] = [];
      await collectErrors(found, () => test(value, name));
      const place = locateField(file, Array.isArray(fields[name]) ? [name, index] : [name], locate);
      const hint = ONE_VALUE.includes(name) ? '' : describeList(value);
      for (const error of found)
        errors.push(inputError(msg`${withPlace(error)}${hint}`, { place, field: `spec.${name}` }));
    }
  }
}

const ONE_VALUE = ['outcome', 'by', 'minimize', 'baseline'];

function checkQuestionFields(
  read: StudyFile,
  errors: GossipError[],
  test: (question: Question) => void,
): Promise<void> {
  return checkEach(
    read,
    ['outcome', 'by', 'minimize', 'panels', 'require'],
    errors,
    (value, field) => test({ [field]: ONE_VALUE.includes(field) ? value : [value] }),
  );
}

/**
 * Gives a planning error the line of its field. If the file leaves that field to its default, it gets the line of
 * another setting that the error names.
 */
function locateError(error: GossipError, { file, fields, locate }: StudyFile): GossipError {
  const { place, field } = error;
  if (place?.file === file && place.line !== undefined) return error;
  const named = partsOf(error.text).flatMap((part) =>
    typeof part === 'string'
      ? []
      : typeof part.setting === 'string'
        ? part.setting
        : Object.keys(part.setting),
  );
  const path = [field?.replace(/^spec\.|\[\d+]/g, '') ?? '', ...named]
    .map((name) => name.split('.'))
    .find(([name]) => Object.hasOwn(fields, name));
  return copyError(error, {
    text: place?.file === file ? error.text : withPlace(error),
    place: path === undefined ? { file } : locateField(file, path, locate),
  });
}
