import { dirname } from 'node:path';
import { resolveBaseline } from '../../../analysis/compare/index.ts';
import {
  collectErrors,
  copyError,
  type GossipError,
  inputError,
  joinErrors,
  msg,
  partsOf,
  render,
  spellError,
  withPlace,
} from '../../../base/errors/index.ts';
import { locateField } from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import type { Strategies } from '../../../model/strategies/index.ts';
import {
  type PlannedSimulation,
  type Planning,
  planResources,
  summarizeReadGraphs,
} from '../../../simulation/plan/index.ts';
import { plainSimulation, type Request, readTables } from '../../../simulation/requests/index.ts';
import { describeList } from '../../../simulation/requests/list-values.ts';
import { checkAnswerable, checkQuestion, type QuestionFlags } from '../compare/question.ts';
import type { CodeFlags } from '../flags/code-folders.ts';
import { fileContext, notice, printRead } from '../terminal/print.ts';
import { openStudyCode } from './code.ts';
import { loadStudyGraphs, pathFrom } from './graphs.ts';
import {
  parseStudyRequest,
  parseStudySpec,
  readStudy,
  type Study,
  type StudyFile,
} from './spec.ts';
import { spellStudy } from './spelling.ts';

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
 * @throws GossipError `input` with all problems of single fields, or else all problems of their combinations
 */
export async function planStudy(file: string, flags: CodeFlags): Promise<PlannedStudy> {
  const { read, strategies } = openStudyCode(await readStudy(file), flags);
  const errors: GossipError[] = [];
  const spec = await collectErrors(errors, () => parseStudySpec(read));
  const request = await collectErrors(errors, () => parseStudyRequest(read, spec));
  const graphs = spec ? await loadStudyGraphs({ file, spec }, read.locate, errors) : [];
  await checkEach(read, ['algorithm'], errors, (name) => strategies.load(name));
  await checkEach(read, ['protocol'], errors, (name) => strategies.protocols.load(name));
  // The outcomes of a timed study depend on its protocols, so its question is only checked after planning.
  const { protocol, latency, period } = read.fields;
  if (spec && (protocol ?? latency ?? period) === undefined)
    await checkQuestionFields(read, errors, checkQuestion);
  const planning =
    errors.length === 0
      ? await collectErrors(errors, () => planRequest(read, request!, graphs, strategies))
      : undefined;
  errors.push(...(planning?.problems.map(({ error }) => error) ?? []));
  const plans = planning?.planned.map(({ plan }) => plan) ?? [];
  if (errors.length === 0) {
    await checkQuestionFields(read, errors, (question) => checkAnswerable(plans, question));
    await checkEach(read, ['baseline'], errors, (name) => resolveBaseline(plans, name));
  }
  printRead(summarizeReadGraphs(graphs, plans).map((line) => render(line, spellStudy)));
  if (errors.length > 0) {
    const lineOf = ({ place }: GossipError) => (place?.file === file && place.line) || Infinity;
    const located = errors.map((error) => spellError(locateError(error, read), spellStudy));
    throw joinErrors(located.toSorted((a, b) => lineOf(a) - lineOf(b) || 0));
  }
  for (const warning of planning!.warnings) notice(render(warning, spellStudy));
  return { study: { name: request!.name!, file, spec: spec! }, simulations: planning!.planned };
}

async function planRequest(
  { file }: StudyFile,
  request: Request,
  graphs: readonly GraphSource[],
  strategies: Strategies,
): Promise<Planning> {
  const files = fileContext((path) => pathFrom(dirname(file), path), spellStudy);
  return planResources({
    resources: { graphs, simulations: [plainSimulation(request.name!, file)] },
    ...(await readTables(request, files)),
    strategies,
    request,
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
  test: (question: QuestionFlags) => void,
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
