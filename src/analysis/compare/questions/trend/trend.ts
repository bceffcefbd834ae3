/**
 * Computes one outcome as a function of one variable. This is the data for the figure and the table that answer a
 * study's question.
 */

import { inputError, type Message, msg, setting } from '../../../../base/errors/index.ts';
import { nearest } from '../../../../base/text/index.ts';
import {
  type Conclusion,
  type DraftNote,
  findings,
  withPrecedence,
} from '../../../answer/answer.ts';
import { listText } from '../../../answer/format.ts';
import type { Objection } from '../../data/claim.ts';
import { combinationKey } from '../../data/combination.ts';
import { distinguish, withoutContained } from '../../data/distinguish/distinguish.ts';
import { settingSentences } from '../../data/distinguish/settings.ts';
import { type Estimate, estimate } from '../../data/estimate.ts';
import { defaultOutcome } from '../../data/kinds/index.ts';
import { checkOutcome } from '../../data/missing-outcomes.ts';
import { columnName, parseStatistic, questionError } from '../../data/parse-statistic.ts';
import type { Sample } from '../../data/samples.ts';
import { computeRatios, type Ratio, type TestName } from '../../data/significance.ts';
import type { Statistic } from '../../data/statistic.ts';
import {
  type Design,
  type Level,
  type Levels,
  levelsText,
  levelValue,
  type MeasuredGraphs,
  matchesName,
  type PlacedSample,
  pick,
  type Split,
  samplesIn,
  splitBy,
  type Variable,
} from '../../data/variables.ts';
import { listFindings } from '../findings/list.ts';
import { wordFindings } from '../findings/sentences.ts';
import { disputePoints, type Objections, trendCaveats } from './caveats.ts';
import { analyzeRobustness, type Degradation, type WithheldRatio } from './robustness.ts';

/** The user's question about a comparison. Absent fields get defaults based on which variables vary. */
export interface Question {
  /** An outcome, such as "messages" or "rounds:p90". */
  readonly outcome?: string;
  /** The variable on the horizontal axis. */
  readonly by?: string;
  /** The variables that get a separate panel for each level, or "none" for a single panel. */
  readonly panels?: readonly string[];
  /** The values of `by`, if it is a graph measure. */
  readonly measured?: MeasuredGraphs['values'];
}

/**
 * A statistic as a function of a variable. Every sample belongs to a point, and the samples of a point differ only in
 * their graph.
 */
export interface Trend {
  /** Whether the user requested this trend by specifying at least one of `outcome`, `by` and `panels`. */
  readonly isAsked: boolean;
  readonly statistic: Statistic;
  /** The variable on the horizontal axis. Null if each line has a single point. */
  readonly by: Variable | null;
  /**
   * `ofPanels` lists the variables in which panels differ. `ofLines` lists the variables in which the lines of a panel
   * differ.
   */
  readonly ofPanels: readonly Variable[];
  readonly ofLines: readonly Variable[];
  readonly panels: readonly TrendPanel[];
  /** The name of the line that the `versus` ratios are relative to. Absent if there are no such ratios. */
  readonly baseline?: string;
  readonly degradations: readonly Degradation[];
  /** The ratios that are omitted from `degradations` because of an objection. Absent if there are none. */
  readonly withheldRatios?: readonly WithheldRatio[];
  /**
   * Sentences that explain why some points support no conclusion. The same sentences are at the start of `findings`;
   * this field provides them separately for figure captions. Absent if there are none.
   */
  readonly disputes?: readonly Message[];
  /** The conclusions, as sentences. */
  readonly findings: readonly Message[];
  /** The conclusions in `findings` after the disputes, for the answer. Omitted from the JSON output. */
  readonly conclusions: readonly Conclusion[];
  /** The disputes, for the answer. Omitted from the JSON output. */
  readonly objectionNotes: readonly DraftNote[];
  /** The statistical tests that were used to identify the best combinations in `findings`. */
  readonly tests: readonly TestName[];
  /** Sentences that describe the graphs and the settings that do not vary. */
  readonly setting: readonly string[];
  /** Sentences that say what makes points hard to compare. */
  readonly problems: readonly Message[];
}

/** A panel of a trend. */
export interface TrendPanel {
  /** Empty if there is only one panel. */
  readonly title: string;
  readonly levels: Levels;
  readonly lines: readonly TrendLine[];
}

/** A line of a panel. Lines with the same levels have the same name in all panels. */
export interface TrendLine {
  /** Empty if no variable distinguishes the lines. */
  readonly name: string;
  readonly levels: Levels;
  /** Ordered by the levels of `by`. If `by` does not apply to this line, its estimate is repeated at every level. */
  readonly points: readonly TrendPoint[];
  /**
   * The parameters of the panel and the axis that this line does not have. A figure repeats the line for each of their
   * levels, as a reference. Absent if there are none.
   */
  readonly lacks?: readonly string[];
  /**
   * This line's statistic divided by the baseline's statistic in the same panel. Set only if the trend has no `by`
   * variable. Absent for the baseline itself, and if the ratio cannot be computed.
   */
  readonly versus?: Ratio;
}

/** A point of a line. */
export interface TrendPoint extends Estimate {
  /** The level of `by`, or null if the trend has no `by`. */
  readonly at: Level | null;
  /** The number of graphs whose runs this point summarizes. */
  readonly graphs: number;
  /** Why this point is excluded from findings and ratios. Absent if the point is not excluded. */
  readonly objection?: Objection;
}

/** Readability limits: the number of lines per panel, and the number of panels per figure. */
const MAX_READABLE_LINES = 6;
const MAX_READABLE_PANELS = 12;
const MAX_PANELS = 100;

/**
 * Computes the trend that answers a question. Returns null if the question is empty and no numeric variable or fault
 * varies, because a ranking is then the better answer.
 *
 * @param baseline a sample that identifies the baseline line. It is used only if each line has a single point.
 * @throws GossipError `input` if the runs lack the outcome, or do not differ in a variable that the question names
 */
export function computeTrend(
  given: readonly Sample[],
  question: Question,
  baseline: Sample,
): Trend | null {
  const { samples, design, notes, by, ofPanels, ofLines, splits } = computeTrendLayout(
    given,
    question,
  );
  if (!isExplicitQuestion(question)) {
    const isLegible =
      splits.length <= MAX_READABLE_PANELS && countLines(splits, ofLines) <= 2 * MAX_READABLE_LINES;
    if (by === null || !(isLegible || by.role === 'fault')) return null;
  }
  const statistic = statisticFor(samples, question.outcome);
  const { objections, notes: objected } = disputePoints(design, statistic, by);
  const disputes = objected.map(({ text }) => text);
  const isSupported = ({ placed }: Split) => !objections.has(placed[0].sample);
  const isBase = (line: Split) =>
    samplesIn(line).some((sample) => combinationKey(sample) === combinationKey(baseline));
  const base = by === null ? splitBy(design.placed, ofLines).find(isBase) : undefined;
  // A line has no levels if none of the variables in `ofLines` applies to it. Name such a line "without <variable>".
  const formatLineName = ({ levels }: Split) =>
    levelsText(levels, ofLines) || ofLines.map(({ label }) => `without ${label}`).join(', ');
  const baseName = base && formatLineName(base);
  const panels = splits.map(({ levels, placed }): TrendPanel => {
    const lines = splitBy(placed, ofLines).map((line) => ({
      ...line,
      name: formatLineName(line),
    }));
    const control = lines.find(({ name }) => name === baseName);
    const others =
      control && isSupported(control)
        ? lines.filter((line) => line !== control && isSupported(line))
        : [];
    const ratios = computeRatios(
      others.map((line) => [samplesIn(line), samplesIn(control!)]),
      statistic,
    );
    return {
      title: levelsText(levels, ofPanels),
      levels,
      lines: lines.map((line) => {
        const versus = ratios[others.indexOf(line)];
        const points = computePoints(line.placed, by, statistic, objections);
        // A ratio also depends on the parameters of the baseline.
        const placed = versus ? [...line.placed, ...control!.placed] : line.placed;
        const lacks = listLacking(placed, by === null ? ofPanels : [...ofPanels, by]);
        return {
          name: line.name,
          levels: line.levels,
          points,
          ...(lacks.length > 0 && { lacks }),
          ...(versus && { versus }),
        };
      }),
    };
  });
  const isVersus = panels.some(({ lines }) => lines.some(({ versus }) => versus));
  const tests = new Set<TestName>();
  const axis = { by, isNamed: question.by !== undefined };
  const found = listFindings(design, { statistic, axis, tests, per: 'node and hour' });
  const robustness = analyzeRobustness(design, statistic, ofPanels);
  const conclusions = [
    ...wordFindings(found, samples),
    ...withPrecedence(
      'detail',
      findings('trend', ...robustness.flatMap(({ sentences }) => sentences)),
    ),
  ];
  const withheldRatios = robustness.flatMap(({ withheld }) => withheld);
  return {
    isAsked: isExplicitQuestion(question),
    statistic,
    by,
    ofPanels,
    ofLines,
    panels,
    ...(isVersus && { baseline: baseName }),
    degradations: robustness.flatMap(({ degradations }) => degradations),
    ...(withheldRatios.length > 0 && { withheldRatios }),
    ...(disputes.length > 0 && { disputes }),
    findings: [...disputes, ...conclusions.map(({ text }) => text)],
    conclusions,
    objectionNotes: objected,
    tests: [...tests],
    setting: settingSentences(design),
    problems: [...notes, ...trendCaveats(design, statistic)],
  };
}

/**
 * Assigns the variables of samples to the axis, to panels and to lines. Needs no runs, so it can validate a question
 * before anything is simulated.
 *
 * @throws GossipError `input` if the samples do not differ in a variable that the question names
 */
export function computeTrendLayout(samples: readonly Sample[], question: Question) {
  const found = designFor(samples, question);
  const by =
    question.by === undefined
      ? defaultBy(found.design, question.panels)
      : resolveVariable(found.design, question.by, 'by');
  const named = question.panels
    ?.filter((name) => name !== 'none')
    .map((name) => resolveVariable(found.design, name, 'panels'));
  if (by !== null && named?.includes(by)) {
    throw questionError(
      'panels',
      by.name,
      msg`this variable is already the horizontal axis; choose another variable for ${setting('panels')} or for ${setting('by')}`,
    );
  }
  const isWanted = isExplicitQuestion(question) || by?.role === 'fault';
  const design = isWanted ? poolGraphs(found.design, [by, ...(named ?? [])]) : found.design;
  const rest = design.variables.filter((variable) => variable !== by);
  const ofPanels =
    named === undefined ? defaultPanels(design.placed, rest, by) : [...new Set(named)];
  const splits = splitBy(design.placed, ofPanels);
  if (splits.length > MAX_PANELS && isExplicitQuestion(question)) {
    // The library has no option for panels, so suggest it only to those who used it.
    const fix = named
      ? msg`name fewer variables with ${setting('panels')}, or use ${setting({ panels: 'none' })}`
      : 'vary fewer settings, or draw a single panel with gossip compare --panels none';
    throw inputError(
      msg`the figure would have ${splits.length} panels, but at most ${MAX_PANELS} fit: ${fix}`,
    );
  }
  return {
    ...found,
    design,
    by,
    ofPanels,
    ofLines: rest.filter((variable) => !ofPanels.includes(variable)),
    splits,
  };
}

/**
 * Drops graph variables until the number of panels is small enough to read. A point then pools the runs of several
 * graphs. This is needed, for example, if each graph has randomly drawn parameters.
 */
function poolGraphs(design: Design, kept: readonly (Variable | null)[]): Design {
  const graphVariables = design.variables.filter(
    (variable) => variable.role === 'graph' && !kept.includes(variable),
  );
  const dropped: Variable[] = [];
  // The family is the first graph variable, so it is dropped last.
  while (splitBy(design.placed, graphVariables).length > MAX_READABLE_PANELS)
    dropped.push(graphVariables.pop()!);
  const variables = design.variables.filter((variable) => !dropped.includes(variable));
  const placed = design.placed.map((entry) => ({
    ...entry,
    levels: pick(entry.levels, variables),
  }));
  return { ...design, variables, placed };
}

function listLacking(placed: readonly PlacedSample[], variables: readonly Variable[]): string[] {
  return variables
    .filter(({ name, role }) => role === 'compared' && !placed.some(({ levels }) => name in levels))
    .map(({ name }) => name);
}

/** Returns the lines of all panels without the repetitions of a figure. Each has all the levels that apply to it. */
export function listDistinctLines(panels: readonly TrendPanel[]): TrendLine[] {
  const lines = panels.flatMap((panel) =>
    panel.lines.map((line) => {
      const own = Object.entries(panel.levels).filter(([name]) => !line.lacks?.includes(name));
      return { ...line, levels: { ...Object.fromEntries(own), ...line.levels } };
    }),
  );
  const copies = Map.groupBy(lines, ({ levels }) => JSON.stringify(levels));
  return Array.from(copies.values(), ([line]) => line);
}

/** Returns the points of a line. One that lacks the parameter `by` has a single point, at no level. */
export function listDistinctPoints(
  { points, lacks }: TrendLine,
  by: Variable | null,
): readonly TrendPoint[] {
  return by !== null && lacks?.includes(by.name) ? [{ ...points[0], at: null }] : points;
}

/** Returns all points of a trend. */
export function pointsIn({ panels }: Trend): TrendPoint[] {
  return panels.flatMap(({ lines }) => lines.flatMap(({ points }) => points));
}

/** Checks whether a question specifies at least one of `outcome`, `by` and `panels`. */
export function isExplicitQuestion({ outcome, by, panels }: Question): boolean {
  return (outcome ?? by ?? panels) !== undefined;
}

/**
 * Returns the experimental design for a question. Graphs are told apart by name, family or measure, depending on the
 * question. Graphs that have no value for the `by` variable are excluded.
 */
function designFor(samples: readonly Sample[], { by = '', panels = [], measured }: Question) {
  const name = columnName(by);
  const graphs = [by, ...panels].includes('graph') ? 'graph' : 'family';
  const requestedNames = [by, ...panels];
  const design = distinguish(withoutContained(samples), graphs, requestedNames);
  const role = design.variables.find((variable) => variable.name === name)?.role;
  const having = design.placed.filter(({ levels }) => name in levels).map(({ sample }) => sample);
  const isMeasure = measured !== undefined && (role ?? 'graph') === 'graph';
  if (having.length === samples.length || (role !== 'graph' && !isMeasure))
    return { samples, design, notes: [] };
  const known = isMeasure
    ? samples.filter(
        ({ conditions }) =>
          !conditions.isNetwork && typeof measured.get(conditions.sha256) === 'number',
      )
    : having;
  if (known.length === 0) throw questionError('by', by, 'no graph has a value for this measure');
  const lacking = new Set(
    samples.flatMap((sample) => (known.includes(sample) ? [] : sample.conditions.graph)),
  );
  return {
    samples: known,
    design: distinguish(
      withoutContained(known),
      isMeasure ? { name, values: measured } : graphs,
      requestedNames,
    ),
    notes:
      lacking.size === 0
        ? []
        : [`Left out for lack of a value for "${by}": ${listText([...lacking])}.`],
  };
}

function resolveVariable({ variables, shared }: Design, given: string, field: string): Variable {
  const name = columnName(given).replace(/^faults_/, '');
  const named = (all: readonly Variable[]) =>
    all.find((candidate) => matchesName(candidate, given)) ??
    all.find(({ fault }) => fault === name);
  const variable = named(variables);
  if (variable !== undefined) return variable;
  const names = variables.map((candidate) => candidate.name);
  const same = named(shared);
  const why = same
    ? `all runs have the value ${same.unit ? levelValue(same.levels[0], same) : same.levels[0]}`
    : 'this is not the name of a varying setting or of a graph measure';
  const near = same ? null : nearest(name, names);
  const fix =
    names.length === 0 ? 'remove it, or vary a setting' : `use ${near ?? names.join(' or ')}`;
  throw questionError(field, given, `${why}; ${fix}`);
}

/**
 * Chooses the default variable for the horizontal axis. Prefers a fault, and otherwise a numeric variable. The variable
 * must have several values within a line.
 */
function defaultBy({ variables, placed }: Design, panels: readonly string[] = []): Variable | null {
  const isSwept = ({ isNumeric, levels, name, role }: Variable) =>
    isNumeric &&
    (role !== 'graph' || placed.every((entry) => name in entry.levels)) &&
    // If a graph variable or a strategy parameter has only two values, a ranking is more useful than a trend.
    (levels.length > 2 || placed.some(({ sample }) => name in sample.settings));
  const candidates = [
    ...variables.filter(({ role, isNumeric }) => role === 'fault' && isNumeric),
    ...variables.filter(({ fault }) => fault !== undefined),
    ...variables.filter(isSwept),
  ];
  const isCrossed = (by: Variable) => {
    const others = variables.filter((variable) => variable !== by);
    const counts = splitBy(placed, others).map((line) => splitBy(line.placed, [by]).length);
    // If there are several kinds of fault, each kind gets its own line. A fault variable therefore needs to vary in
    // only one line.
    return by.role === 'fault' ? counts.some((count) => count > 1) : variesInMostLines(counts);
  };
  return (
    candidates.find(
      (variable) => !panels.some((name) => matchesName(variable, name)) && isCrossed(variable),
    ) ?? null
  );
}

function variesInMostLines(counts: readonly number[]): boolean {
  return 2 * counts.filter((count) => count > 1).length >= counts.length;
}

/** Chooses the panel variables: first the graph variables, then further variables until each panel has few lines. */
function defaultPanels(
  placed: readonly PlacedSample[],
  variables: readonly Variable[],
  by: Variable | null,
): Variable[] {
  // Without `by`, each panel holds the points that share the same conditions.
  if (by === null)
    return variables.filter(({ role, isReplicate }) => role !== 'compared' && !isReplicate);
  const graphVariables = variables.filter(({ role }) => role === 'graph');
  const others = variables.filter(({ role }) => role !== 'graph');
  const panels: Variable[] = [];
  const isCrowded = () => {
    const ofLines = variables.filter((variable) => !panels.includes(variable));
    return countLines(splitBy(placed, panels), ofLines) > MAX_READABLE_LINES;
  };
  const rank = ({ role, isNumeric }: Variable) => (role !== 'compared' ? 0 : isNumeric ? 1 : 2);
  for (const variable of [...graphVariables, ...others.toSorted((a, b) => rank(a) - rank(b))]) {
    const isWanted = (variable.role === 'graph' && others.length > 0) || isCrowded();
    const isLast = panels.length === variables.length - 1;
    if (isWanted && !isLast && splitBy(placed, [...panels, variable]).length <= MAX_READABLE_PANELS)
      panels.push(variable);
  }
  return panels;
}

function countLines(panels: readonly Split[], ofLines: readonly Variable[]): number {
  return Math.max(...panels.map(({ placed }) => splitBy(placed, ofLines).length));
}

/**
 * Returns the statistic named by `outcome`, or else the default statistic for these samples.
 *
 * @throws GossipError `input` if the runs lack the outcome
 */
export function statisticFor(samples: readonly Sample[], outcome?: string): Statistic {
  const statistic = parseStatistic(outcome ?? defaultOutcome(samples), 'outcome', samples);
  checkOutcome(samples, statistic, 'outcome');
  return statistic;
}

function computePoints(
  placed: readonly PlacedSample[],
  by: Variable | null,
  statistic: Statistic,
  objections: Objections,
): TrendPoint[] {
  return splitBy(placed, by === null ? [] : [by]).flatMap((point) => {
    const estimated = { ...estimate(samplesIn(point), statistic), graphs: point.placed.length };
    const levels =
      by === null ? [null] : by.name in point.levels ? [point.levels[by.name]] : by.levels;
    const objection = objections.get(point.placed[0].sample);
    return levels.map((at) => ({ at, ...estimated, ...(objection && { objection }) }));
  });
}
