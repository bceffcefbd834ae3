/**
 * Draws an explanation as a sequence diagram in SVG: a line for each node, arrows for messages, and bands for faults. Time
 * runs downward by one row per step, and so is not to scale. The text of each step stands at the right of its row.
 */
import { visibleLine } from '../../base/text/index.ts';
import type { FaultEvent } from '../../simulator/engine/events/tracing/trace.ts';
import { xmlText } from '../../simulator/pictures/xml.ts';
import type { Repeated } from './collector.ts';
import type { Explanation } from './explanation.ts';
import { formatSeconds, listSteps, type Step } from './steps.ts';

/** Every diagram begins like this, which tells it from a user's own SVG files. */
const DIAGRAM_BEGINNING = '<svg class="gossip-sequence"';

// Lengths are in pixels.
const ROW = 22;
const MIN_COLUMN = 90;
const TIMES_WIDTH = 75;
const CHARACTER_WIDTH = 7.3;
const HEADING_LINE = 14;
const HEADING_PADDING = 16;
/** The space above the headings, and between the start of the nodes' lines and the first row. */
const MARGIN = 18;
/** A long heading wraps after 24 characters. It is never cut, because names may differ anywhere. */
const WRAPPED_LINE = /.{1,24}/gu;
const COLORS = {
  text: '#1f2328',
  faint: '#59636e',
  line: '#afb8c1',
  problem: '#c21f2f',
  item: '#0a58ca',
};
const BANDS = {
  down: { fill: '#8c959f', opacity: 0.6, width: 18 },
  held: { fill: '#d4a72c', opacity: 0.6, width: 18 },
  network: { fill: '#fb8f44', opacity: 0.2, width: MIN_COLUMN - 20 },
};

/** Where things are drawn, in pixels. */
interface Layout {
  x(node: number): number;
  /** The row of a step. */
  y(step: Step): number;
  /** Where the nodes' lines begin. */
  readonly top: number;
  readonly steps: readonly Step[];
  readonly nodes: readonly number[];
}

/** Returns the SVG document. */
export function drawDiagram(explanation: Explanation): string {
  const { nodes, nameOf, violation, faults } = explanation;
  const steps = listSteps(explanation);
  const headings = nodes.map((node) => visibleLine(`node ${nameOf(node)}`).match(WRAPPED_LINE)!);
  const longest = Math.max(0, ...headings.flat().map((line) => line.length));
  const column = Math.max(MIN_COLUMN, HEADING_PADDING + Math.ceil(CHARACTER_WIDTH * longest));
  const top =
    HEADING_PADDING + HEADING_LINE * Math.max(1, ...headings.map((lines) => lines.length));
  const layout: Layout = {
    x: (node) => TIMES_WIDTH + column * (nodes.indexOf(node) + 0.5),
    y: (step) => top + MARGIN + ROW * steps.indexOf(step),
    top,
    steps,
    nodes,
  };
  const textLeft = TIMES_WIDTH + column * nodes.length;
  const width = Math.ceil(
    textLeft + CHARACTER_WIDTH * Math.max(...steps.map(({ text }) => text.length)) + 12,
  );
  const bottom = layout.y(steps.at(-1)!);
  const lifelines = nodes.flatMap((node, at) => {
    const x = layout.x(node);
    const fill = node === violation.node ? COLORS.problem : COLORS.text;
    const style = { fill, 'text-anchor': 'middle', 'font-weight': 'bold' };
    return [
      element('path', { d: `M${x} ${top}V${bottom}`, stroke: COLORS.line }),
      ...headings[at].map((line, row) => label(x, MARGIN + HEADING_LINE * row, line, style)),
    ];
  });
  const rows = steps.flatMap((step) => [
    label(TIMES_WIDTH, layout.y(step), formatSeconds(step.time), {
      fill: COLORS.faint,
      'text-anchor': 'end',
    }),
    label(textLeft, layout.y(step), step.text, {
      fill: chooseColor(step),
      ...(step.subject?.event !== 'message' && { 'font-weight': 'bold' }),
    }),
    ...drawMark(step, layout, violation.node),
  ]);
  const height = bottom + ROW;
  return [
    `${DIAGRAM_BEGINNING} xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="12" role="img">`,
    `<title>${xmlText(visibleLine(violation.text))}</title>`,
    element('rect', { width, height, fill: 'white' }),
    ...faults.flatMap((fault) => drawBand(fault, layout)),
    ...lifelines,
    ...rows,
    '</svg>\n',
  ].join('\n');
}

function chooseColor({ subject }: Step): string {
  if (subject === undefined || (subject.event === 'message' && subject.dropped))
    return COLORS.problem;
  return subject.event === 'fault' || subject.event === 'message' ? COLORS.text : COLORS.item;
}

/** A burst of loss covers all lines, and any other fault those of its nodes. */
function drawBand(fault: FaultEvent, layout: Layout): string[] {
  const { steps, nodes, x, y } = layout;
  const own = steps.filter(({ subject }) => subject === fault);
  const top = fault.kind === 'join' ? layout.top : y(own[0]);
  const height = y(own.find(({ time }) => time === fault.until) ?? steps.at(-1)!) - top;
  const band = chooseBand(fault);
  return nodes
    .filter((node) => fault.kind === 'loss' || fault.nodes.includes(node))
    .map((node) => element('rect', { ...band, x: x(node) - band.width / 2, y: top, height }));
}

function chooseBand({ kind }: FaultEvent): typeof BANDS.down {
  if (kind === 'partition' || kind === 'loss') return BANDS.network;
  return kind === 'pause' || kind === 'slow' ? BANDS.held : BANDS.down;
}

function drawMark(step: Step, layout: Layout, culprit: number | undefined): string[] {
  const { subject } = step;
  if (subject?.event === 'fault' || step.isArrival) return [];
  if (subject?.event === 'message') return drawArrow(subject, layout.y(step), layout);
  const node = subject?.node ?? culprit;
  if (node === undefined) return [];
  return [
    element('circle', { cx: layout.x(node), cy: layout.y(step), r: 5, fill: chooseColor(step) }),
  ];
}

/** An arrow ends between the steps before and after its arrival. That of a dropped message stops short, at a cross. */
function drawArrow(
  { from, to, arrives }: Repeated,
  top: number,
  { steps, x, y }: Layout,
): string[] {
  if (arrives === null) {
    const tip = x(to) + 22 * Math.sign(x(from) - x(to));
    const level = top + ROW / 3;
    const stroke = COLORS.problem;
    return [
      element('path', {
        d: `M${x(from)} ${top}L${tip} ${level}`,
        stroke,
        'stroke-dasharray': '4 3',
      }),
      element('path', { d: `M${tip - 4} ${level - 4}l8 8m0 -8l-8 8`, stroke, 'stroke-width': 2 }),
    ];
  }
  const next = steps.find((step) => y(step) > top && step.time >= arrives) ?? steps.at(-1)!;
  const level = next.time === arrives ? y(next) : y(next) - ROW / 2;
  const angle = Math.round((180 / Math.PI) * Math.atan2(level - top, x(to) - x(from)));
  return [
    element('path', { d: `M${x(from)} ${top}L${x(to)} ${level}`, stroke: COLORS.text }),
    element('path', {
      d: 'M0 0l-9 -3.5v7z',
      fill: COLORS.text,
      transform: `translate(${x(to)} ${level}) rotate(${angle})`,
    }),
  ];
}

type Attributes = Readonly<Record<string, string | number>>;

function element(name: string, attributes: Attributes, text?: string): string {
  const written = Object.entries(attributes).map(
    ([key, value]) =>
      ` ${key}="${typeof value === 'number' ? Math.round(10 * value) / 10 : value}"`,
  );
  return `<${name}${written.join('')}${text === undefined ? '/>' : `>${xmlText(visibleLine(text))}</${name}>`}`;
}

function label(x: number, y: number, text: string, attributes: Attributes): string {
  return element('text', { x, y: y + 4, ...attributes }, text);
}
