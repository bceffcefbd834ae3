import { formatCount } from '../../base/text/index.ts';
import type { Coloring } from './coloring.ts';
import { type Color, hex, LIGHT_NODE_COLORS, shadeColor } from './colors.ts';
import { chosenRounds, formatValue } from './film.ts';
import { RUMOR_STATES } from './paint.ts';
import type { Shape } from './raster/marks.ts';
import { CHARACTER_WIDTH, SECONDARY_TEXT_COLOR, text } from './svg.ts';

const FONT_SIZE = 14;
const TICK_FONT_SIZE = 12;
const LINE_HEIGHT = 20;
const SCALE_WIDTH = 300;
const MAX_TICKS = 9;
/** Where the second and the third column begin. */
const STATES_LEFT = 340;
const COMMUNITIES_LEFT = 560;
const SIZE = { width: 752, height: 44 };
/** The baseline of the first line. */
const BASELINE = 16;

/**
 * Draws a legend of two lines.
 *
 * @param communities the number of outlined communities; null if they are not shown
 */
export function drawLegend(coloring: Coloring, communities: number | null): Shape {
  const { isRumor, levels } = coloring;
  const others = isRumor
    ? drawKey(
        0,
        BASELINE,
        LIGHT_NODE_COLORS.uninformed,
        `${RUMOR_STATES.not} (${formatValue(levels[0])})`,
      )
    : drawScale(BASELINE, levels);
  const states = listStates(coloring).map(([color, meaning], line) =>
    drawKey(STATES_LEFT, BASELINE + line * LINE_HEIGHT, color, meaning),
  );
  const parts = [others, ...states];
  if (communities !== null) {
    const outlined = `outlined: ${formatCount(communities, 'community', 'communities')}`;
    parts.push(
      text(COMMUNITIES_LEFT, BASELINE + LINE_HEIGHT, FONT_SIZE, SECONDARY_TEXT_COLOR, outlined),
    );
  }
  return { elements: parts.join('\n'), ...SIZE };
}

/** Says how many of the nodes hold the final value. */
export function describeHolding(
  { aggregate, isRumor }: Coloring,
  holding: number,
  nodes: number,
): string {
  const share = `${holding.toLocaleString('en')} of ${formatCount(nodes, 'node')}`;
  if (aggregate === 'mean') return `${share} near the mean`;
  return `${share} with the ${isRumor ? 'rumor' : aggregate}`;
}

/** Returns the colors of the nodes that hold the final value, with their meanings. */
function listStates({ aggregate, final, allowed, isRumor }: Coloring): [Color, string][] {
  const { informed, news } = LIGHT_NODE_COLORS;
  const value = formatValue(final);
  if (aggregate === 'mean')
    return [[informed, `within ${formatValue(allowed)} of the mean, ${value}`]];
  return [
    [informed, isRumor ? `${RUMOR_STATES.knows} (${value})` : `holds the ${aggregate}, ${value}`],
    [news, isRumor ? RUMOR_STATES.news : 'just got it'],
  ];
}

function drawKey(x: number, y: number, color: Color, meaning: string): string {
  const dot = `<circle cx="${x + 6}" cy="${y - 5}" r="6" fill="${hex(color)}"/>`;
  return `${dot}${text(x + 18, y, FONT_SIZE, SECONDARY_TEXT_COLOR, meaning)}`;
}

/** Draws the color scale. It is not linear, so as many levels as fit are marked with their values. */
function drawScale(y: number, levels: readonly number[]): string {
  // If all nodes start with the same value, none has a color of the scale.
  if (levels.length < 2) return '';
  const labels = levels.map(formatValue);
  const longest = labels.reduce((most, { length }) => Math.max(most, length), 0);
  const labelWidth = (longest + 1) * CHARACTER_WIDTH * TICK_FONT_SIZE;
  const left = labelWidth / 2;
  const width = SCALE_WIDTH - labelWidth;
  const step = width / (levels.length - 1);
  const maxTicks = Math.floor((levels.length - 1) / Math.ceil(labelWidth / step)) + 1;
  const ticks = chosenRounds(levels.length - 1, Math.min(MAX_TICKS, maxTicks)).map((level) => {
    const at = left + level * step;
    const tick = `<path d="M${at} ${y}v5" stroke="${SECONDARY_TEXT_COLOR}"/>`;
    return `${tick}${text(at, y + LINE_HEIGHT - 2, TICK_FONT_SIZE, SECONDARY_TEXT_COLOR, labels[level], 'middle')}`;
  });
  const stops = chosenRounds(255, 9).map(
    (shade) =>
      `<stop offset="${shade / 255}" stop-color="${hex(shadeColor(LIGHT_NODE_COLORS, shade))}"/>`,
  );
  return `<linearGradient id="values">${stops.join('')}</linearGradient>
<rect x="${left}" y="${y - 11}" width="${width}" height="12" fill="url(#values)"/>${ticks.join('')}`;
}
