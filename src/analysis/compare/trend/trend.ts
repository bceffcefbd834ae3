/** One outcome against one variable: the data of the figure and the table that answer a study's question. */

import { inputError, nearest, quoted } from '../../../base/errors/index.ts';
import { listText } from '../../answer/format.ts';
import { combinationOf } from '../combination.ts';
import { distinguish, withoutContained } from '../distinguish/distinguish.ts';
import { settingSentences } from '../distinguish/settings.ts';
import {
  type Design,
  isCalled,
  type Level,
  type Levels,
  levelsText,
  levelValue,
  type MeasuredGraphs,
  type Placed,
  pick,
  type Split,
  samplesIn,
  splitBy,
  type Variable,
} from '../distinguish/variables.ts';
import { type Estimate, estimate } from '../estimate.ts';
import { kindOf } from '../kinds/index.ts';
import type { Sample } from '../samples.ts';
import { type Ratio, ratiosOf, type TestName } from '../significance.ts';
import { checkOutcome, columnName, type Statistic, statisticOf } from '../statistic.ts';
import type { Objection } from '../support/claim.ts';
import { disputePoints, leadSentences, type Objections, trendCaveats } from './findings.ts';
import { type Degradation, robustnessOf, type WithheldRatio } from './robustness.ts';

/** What users ask of a comparison. Gossip chooses what is absent, from what varies. */
export interface Question {
  /** An outcome, such as "messages" or "rounds:p90". */
  readonly outcome?: string;
  /** The variable on the horizontal axis. */
  readonly by?: string;
  /** The variables that get a panel for each level; "none": one panel. */
  readonly panels?: readonly string[];
  /** The values of `by`, if it is a measure of graphs. */
  readonly measured?: MeasuredGraphs['values'];
}

/** A statistic against a variable. Each sample is in a point, and a point's samples differ only in their graph. */
export interface Trend {
  /** False if Gossip chose all of the question. */
  readonly isAsked: boolean;
  readonly statistic: Statistic;
  /** Null if lines have one point each. */
  readonly by: Variable | null;
  /** The variables in which panels differ, and those in which the lines of a panel differ. */
  readonly ofPanels: readonly Variable[];
  readonly ofLines: readonly Variable[];
  readonly panels: readonly TrendPanel[];
  /** The name of the line that ratios `versus` are relative to; absent: there are none. */
  readonly baseline?: string;
  readonly degradations: readonly Degradation[];
  /** The ratios that `degradations` lacks because of an objection; absent: none. */
  readonly withheldRatios?: readonly WithheldRatio[];
  /** Sentences on the objections to points. `findings` begins with them, and a figure needs them too; absent: none. */
  readonly disputes?: readonly string[];
  /** What the runs say, in sentences. */
  readonly findings: readonly string[];
  /** The tests by which the findings name the best combinations. */
  readonly tests: readonly TestName[];
  /** Sentences on the graphs and on the settings that do not vary. */
  readonly setting: readonly string[];
  /** Sentences on what makes points hard to compare. */
  readonly problems: readonly string[];
}

/** A panel of a trend. */
export interface TrendPanel {
  /** Empty if it is the only one. */
  readonly title: string;
  readonly levels: Levels;
  readonly lines: readonly TrendLine[];
}

/** A line of a panel. Lines with the same levels have the same name in all panels. */
export interface TrendLine {
  /** Empty if no variable tells lines apart. */
  readonly name: string;
  readonly levels: Levels;
  /** In the order of the levels of `by`. If `by` does not apply to the line, its one estimate stands at each level. */
  readonly points: readonly TrendPoint[];
  /** Only without `by`: its statistic / that of the baseline in its panel. Absent for the baseline, and without a ratio. */
  readonly versus?: Ratio;
}

/** A point of a line. */
export interface TrendPoint extends Estimate {
  /** The level of `by`; null without it. */
  readonly at: Level | null;
  /** Number of graphs whose runs it summarizes. */
  readonly graphs: number;
  /** Why no finding and no ratio rests on it; absent: its runs support them. */
  readonly objection?: Objection;
}

/** A panel with more lines is hard to read, and so is a figure with more panels. */
const FEW_LINES = 6;
const FEW_PANELS = 12;
/** Maximum number of panels. */
const MOST_PANELS = 100;

/**
 * Answers a question. Returns null if nothing was asked and no number or fault varies, since the ranking by rounds is
 * then the answer.
 *
 * @param baseline a sample of the line that single points are compared with
 * @throws GossipError `input` if the runs lack the outcome, or do not differ in a variable that is named
 */
export function trendOf(
  given: readonly Sample[],
  question: Question,
  baseline: Sample,
): Trend | null {
  const { samples, design, notes, by, ofPanels, ofLines, splits } = layoutOf(given, question);
  if (!isAsked(question)) {
    const isLegible = splits.length <= FEW_PANELS && countLines(splits, ofLines) <= 2 * FEW_LINES;
    if (by === null || !(isLegible || by.role === 'fault')) return null;
  }
  const statistic = statisticFor(samples, question.outcome);
  const { objections, sentences: disputes } = disputePoints(design, statistic, by);
  const isSupported = ({ placed }: Split) => !objections.has(placed[0].sample);
  const isBase = (line: Split) =>
    samplesIn(line).some((one) => combinationOf(one) === combinationOf(baseline));
  const base = by === null ? splitBy(design.placed, ofLines).find(isBase) : undefined;
  // In some panels, nothing that tells the other lines apart may apply.
  const nameOf = ({ levels }: Split) =>
    levelsText(levels, ofLines) || ofLines.map(({ label }) => `without ${label}`).join(', ');
  const baseName = base && nameOf(base);
  const panels = splits.map(({ levels, placed }): TrendPanel => {
    const lines = splitBy(placed, ofLines).map((line) => ({
      ...line,
      name: nameOf(line),
    }));
    const control = lines.find(({ name }) => name === baseName);
    const others =
      control && isSupported(control)
        ? lines.filter((line) => line !== control && isSupported(line))
        : [];
    const ratios = ratiosOf(
      others.map((line) => [samplesIn(line), samplesIn(control!)]),
      statistic,
    );
    return {
      ...{ title: levelsText(levels, ofPanels), levels },
      lines: lines.map((line) => {
        const versus = ratios[others.indexOf(line)];
        const points = pointsOf(line.placed, by, statistic, objections);
        return { name: line.name, levels: line.levels, points, ...(versus && { versus }) };
      }),
    };
  });
  const isVersus = panels.some(({ lines }) => lines.some(({ versus }) => versus));
  const tests = new Set<TestName>();
  const lead = leadSentences(design, statistic, by, tests, objections);
  const robustness = robustnessOf(design, statistic, ofPanels);
  const withheldRatios = robustness.flatMap(({ withheld }) => withheld);
  return {
    isAsked: isAsked(question),
    ...{ statistic, by, ofPanels, ofLines, panels },
    ...(isVersus && { baseline: baseName }),
    degradations: robustness.flatMap(({ degradations }) => degradations),
    ...(withheldRatios.length > 0 && { withheldRatios }),
    ...(disputes.length > 0 && { disputes }),
    findings: [...disputes, ...lead, ...robustness.flatMap(({ sentences }) => sentences)],
    tests: [...tests],
    setting: settingSentences(design),
    problems: [...notes, ...trendCaveats(design, statistic, by)],
  };
}

/**
 * Assigns the variables of samples to the axis, to panels and to lines. It needs no runs, so it can check a question
 * before any is played.
 *
 * @throws GossipError `input` if the samples do not differ in a variable that is named
 */
export function layoutOf(samples: readonly Sample[], question: Question) {
  const found = designFor(samples, question);
  const by =
    question.by === undefined
      ? defaultBy(found.design, question.panels)
      : variableOf(found.design, question.by, '--by');
  const named = question.panels
    ?.filter((name) => name !== 'none')
    .map((name) => variableOf(found.design, name, '--panels'));
  if (by !== null && named?.includes(by)) {
    throw inputError(
      `--panels ${by.name}: this is the horizontal axis; name another variable here or with --by`,
    );
  }
  const isWanted = isAsked(question) || by?.role === 'fault';
  const design = isWanted ? pooled(found.design, [by, ...(named ?? [])]) : found.design;
  const rest = design.variables.filter((variable) => variable !== by);
  const ofPanels =
    named === undefined ? defaultPanels(design.placed, rest, by) : [...new Set(named)];
  const splits = splitBy(design.placed, ofPanels);
  if (splits.length > MOST_PANELS && isAsked(question)) {
    throw inputError(
      `the figure would have ${splits.length} panels, but at most ${MOST_PANELS} fit: name fewer variables with --panels, or use --panels none`,
    );
  }
  return {
    ...found,
    design,
    by,
    ofPanels,
    ofLines: rest.filter((one) => !ofPanels.includes(one)),
    splits,
  };
}

/** Lets points pool graphs whose kinds are too many for panels, as if each has its own drawn parameters. */
function pooled(design: Design, kept: readonly (Variable | null)[]): Design {
  const ofGraphs = design.variables.filter((one) => one.role === 'graph' && !kept.includes(one));
  const dropped: Variable[] = [];
  // The family is first, and so the last to go.
  while (splitBy(design.placed, ofGraphs).length > FEW_PANELS) dropped.push(ofGraphs.pop()!);
  const variables = design.variables.filter((one) => !dropped.includes(one));
  const placed = design.placed.map((own) => ({ ...own, levels: pick(own.levels, variables) }));
  return { ...design, variables, placed };
}

/** Returns all points of a trend. */
export function pointsIn({ panels }: Trend): TrendPoint[] {
  return panels.flatMap(({ lines }) => lines.flatMap(({ points }) => points));
}

/** Checks whether a question names anything. */
export function isAsked({ outcome, by, panels }: Question): boolean {
  return (outcome ?? by ?? panels) !== undefined;
}

/** Returns the design in which graphs differ as the question needs it, without graphs that have no value of `by`. */
function designFor(samples: readonly Sample[], { by = '', panels = [], measured }: Question) {
  const name = columnName(by);
  const graphs = [by, ...panels].includes('graph') ? 'graph' : 'family';
  const asked = [by, ...panels];
  const design = distinguish(withoutContained(samples), graphs, asked);
  const role = design.variables.find((one) => one.name === name)?.role;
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
  if (known.length === 0) throw inputError(`--by ${by}: no graph has a value of this measure`);
  const lacking = new Set(
    samples.flatMap((one) => (known.includes(one) ? [] : one.conditions.graph)),
  );
  return {
    samples: known,
    design: distinguish(
      withoutContained(known),
      isMeasure ? { name, values: measured } : graphs,
      asked,
    ),
    notes:
      lacking.size === 0 ? [] : [`Left out, without a value of ${by}: ${listText([...lacking])}.`],
  };
}

function variableOf({ variables, shared }: Design, given: string, flag: string): Variable {
  const name = columnName(given).replace(/^faults_/, '');
  const named = (all: readonly Variable[]) =>
    all.find((one) => isCalled(one, given)) ?? all.find(({ fault }) => fault === name);
  const variable = named(variables);
  if (variable !== undefined) return variable;
  const names = variables.map((one) => one.name);
  const same = named(shared);
  const why = same
    ? `all runs have the value ${same.unit ? levelValue(same.levels[0], same) : same.levels[0]}`
    : 'no setting that varies, and no measure, has this name';
  const near = same ? null : nearest(name, names);
  const fix =
    names.length === 0 ? 'remove it, or vary a setting' : `use ${near ?? names.join(' or ')}`;
  throw inputError(`${flag} ${quoted(given)}: ${why}; ${fix}`);
}

/** Chooses a fault, or else a number, that varies within every line. */
function defaultBy({ variables, placed }: Design, panels: readonly string[] = []): Variable | null {
  const isSwept = ({ isNumeric, levels, name, role }: Variable) =>
    isNumeric &&
    (role !== 'graph' || placed.every((one) => name in one.levels)) &&
    // Two graphs, or two values of a strategy's parameter, are better served by their ranking.
    (levels.length > 2 || placed.some(({ sample }) => name in sample.settings));
  const candidates = [
    ...variables.filter(({ role, isNumeric }) => role === 'fault' && isNumeric),
    ...variables.filter(({ fault }) => fault !== undefined),
    ...variables.filter(isSwept),
  ];
  const isCrossed = (by: Variable) => {
    const others = variables.filter((one) => one !== by);
    const counts = splitBy(placed, others).map((line) => splitBy(line.placed, [by]).length);
    // With several kinds of faults, each has its own line.
    return by.role === 'fault' ? counts.some((count) => count > 1) : isMostly(counts);
  };
  return (
    candidates.find((one) => !panels.some((name) => isCalled(one, name)) && isCrossed(one)) ?? null
  );
}

function isMostly(counts: readonly number[]): boolean {
  return 2 * counts.filter((count) => count > 1).length >= counts.length;
}

/** Chooses panels for the graphs, and then for further variables until each panel has few lines. */
function defaultPanels(
  placed: readonly Placed[],
  variables: readonly Variable[],
  by: Variable | null,
): Variable[] {
  // Single points are compared under the same conditions.
  if (by === null) return variables.filter(({ role }) => role !== 'compared');
  const ofGraphs = variables.filter(({ role }) => role === 'graph');
  const others = variables.filter(({ role }) => role !== 'graph');
  const panels: Variable[] = [];
  const isCrowded = () => {
    const ofLines = variables.filter((one) => !panels.includes(one));
    return countLines(splitBy(placed, panels), ofLines) > FEW_LINES;
  };
  const rank = ({ role, isNumeric }: Variable) => (role !== 'compared' ? 0 : isNumeric ? 1 : 2);
  for (const variable of [...ofGraphs, ...others.toSorted((a, b) => rank(a) - rank(b))]) {
    const isWanted = (variable.role === 'graph' && others.length > 0) || isCrowded();
    const isLast = panels.length === variables.length - 1;
    if (isWanted && !isLast && splitBy(placed, [...panels, variable]).length <= FEW_PANELS)
      panels.push(variable);
  }
  return panels;
}

function countLines(panels: readonly Split[], ofLines: readonly Variable[]): number {
  return Math.max(...panels.map(({ placed }) => splitBy(placed, ofLines).length));
}

/** Returns the statistic that is named, or else the usual one. Throws GossipError `input` if the runs lack it. */
export function statisticFor(samples: readonly Sample[], outcome?: string): Statistic {
  const has = (setting: string) => samples.some(({ settings }) => setting in settings);
  // Rounds say little if runs end before all nodes have the value, or in a fixed round.
  const usual = has('interest_k')
    ? 'residue'
    : has('until_fixed')
      ? 'reached'
      : kindOf(samples[0]).speedOf(samples);
  const statistic = statisticOf(outcome ?? usual, '--outcome', samples);
  checkOutcome(samples, statistic, '--outcome');
  return statistic;
}

function pointsOf(
  placed: readonly Placed[],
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
