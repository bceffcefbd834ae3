import { chosenRounds, formatFrameTitle } from './film.ts';
import { backgroundSvg, type Drawing, FRAME, GRAPH_BOX } from './frame.ts';
import { describeHolding, drawLegend } from './legend.ts';
import type { Renderer } from './render.ts';
import type { Scene } from './scene.ts';
import { fitFontSize, SECONDARY_TEXT_COLOR, svg, TEXT_COLOR, text } from './svg.ts';

const COLUMNS = 3;
const MAX_PANELS = 6;
/** The scale of the graph in a panel, relative to its size in a frame. */
const PANEL_SCALE = 0.6;
/** The zoom that gives about 300 pixels per inch when the sheet spans the width of a printed page. */
const ZOOM = 1.5;
const MARGIN = 24;
const GAP = 28;
/** The space between a graph and the frame that sets it off from the next, in pixels. */
const PADDING = 5;
const HEADER = 52;
const TITLE = 34;
const FOOTER = 66;

/** Draws at most six evenly spaced rounds of a run side by side, including the first and the last. Returns a PNG file. */
export function drawSheet(
  renderer: Renderer,
  { scene, values, coloring, caption }: Drawing,
): Uint8Array {
  const rounds = values.length - 1;
  const chosen = chosenRounds(rounds, MAX_PANELS);
  const panel = {
    width: GRAPH_BOX.width * PANEL_SCALE,
    height: GRAPH_BOX.height * PANEL_SCALE + TITLE,
  };
  const columns = Math.min(COLUMNS, chosen.length);
  const rows = Math.ceil(chosen.length / columns);
  const width = 2 * MARGIN + columns * panel.width + (columns - 1) * GAP;
  const height = HEADER + rows * panel.height + (rows - 1) * GAP + FOOTER;
  const content = [
    `<rect width="${width}" height="${height}" fill="#fff"/>`,
    definitions(renderer, scene),
    text(MARGIN, 34, fitFontSize(caption, 17, width - 2 * MARGIN), SECONDARY_TEXT_COLOR, caption),
    drawLegend(MARGIN, height - 36, coloring, scene.communities),
  ];
  for (const [index, round] of chosen.entries()) {
    const left = MARGIN + (index % columns) * (panel.width + GAP);
    const top = HEADER + Math.floor(index / columns) * (panel.height + GAP);
    const holding = describeHolding(coloring, coloring.holding(round), values[round].length);
    content.push(
      text(left, top + 20, 15, TEXT_COLOR, `${formatFrameTitle(round, rounds)} · ${holding}`),
      `<rect x="${left - PADDING}" y="${top + TITLE - PADDING}" width="${panel.width + 2 * PADDING}" height="${panel.height - TITLE + 2 * PADDING}" rx="6" fill="none" stroke="#ddd"/>`,
      `<g transform="translate(${left} ${top + TITLE}) scale(${PANEL_SCALE}) translate(${-GRAPH_BOX.left} ${-GRAPH_BOX.top})">`,
      `<g clip-path="url(#panel)"><use href="#ground"/></g>${scene.nodes(values[round], coloring.colorsAt(round), coloring.final)}</g>`,
    );
  }
  return renderer.png(svg(width, height, content.join('\n')), ZOOM);
}

/** Returns an SVG `<defs>` element with the background that all panels share, and a clip path for the area of the graph. */
function definitions(renderer: Renderer, scene: Scene): string {
  const { left, top, width, height } = GRAPH_BOX;
  // An image saves drawing many edges for each panel, but would blur names.
  const ground = scene.isLabeled ? scene.ground : renderBackground(renderer, scene);
  return `<defs><g id="ground">${ground}</g>
<clipPath id="panel"><rect x="${left}" y="${top}" width="${width}" height="${height}"/></clipPath></defs>`;
}

function renderBackground(renderer: Renderer, scene: Scene): string {
  const png = renderer.png(backgroundSvg(scene), PANEL_SCALE * ZOOM);
  const data = Buffer.from(png).toString('base64');
  return `<image href="data:image/png;base64,${data}" width="${FRAME.width}" height="${FRAME.height}"/>`;
}
