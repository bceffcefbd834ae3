import type Sigma from 'sigma';
import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { GraphTheme } from './colors.ts';
import { drawCuts, listCuts } from './cuts.ts';
import type { DiscStyle } from './disc-program.ts';
import { drawFlashes, FLASH_MS, type Flash } from './flashes.ts';
import { computeDegrees, type NodePositions } from './geometry.ts';
import { drawHulls, type Hulls } from './hulls.ts';
import { listNamedDiscs } from './named-nodes.ts';
import { drawNames, type Room } from './names.ts';
import { drawMarks, locateNode, type Marks } from './overlay.ts';
import { drawPicks } from './picks.ts';

/**
 * The 2D canvas layers around the nodes. Community areas, cut edges and flashes are drawn below the nodes; names,
 * messages and highlights are drawn above them.
 */
interface Drawings {
  /** Redraws all layers, as needed after the camera has moved. */
  draw(): void;
  /** Redraws only the layers that depend on the current colors and fault states of the nodes. */
  repaint(): void;
  drawMarks(): void;
  /** Redraws the layers that depend on the selected node. */
  drawSelection(): void;
  /** Lights edges for a moment, in place of those that are lit. */
  flash(flashes: readonly Flash[]): void;
  /** Shows the area of each community, given the community of each node. Null hides the areas. */
  showCommunities(communities: ArrayLike<number> | null): void;
  /** Sets new node positions. They take effect at the next draw. */
  place(places: NodePositions): void;
}

/** The shared state that the layers read each time they are drawn. */
interface DrawingState {
  readonly style: DiscStyle;
  readonly marks: Marks;
  readonly theme: () => GraphTheme;
  readonly textOf: (node: number) => string;
  readonly valueTextOf: (node: number) => string | null;
  /** The height at the bottom that names leave to the legend, in pixels. */
  readonly footroom: () => number;
}

/** Creates the 2D canvas layers of a graph. */
export function createDrawings(
  renderer: Sigma,
  picture: GraphPicture,
  { style, marks, theme, textOf, valueTextOf, footroom }: DrawingState,
): Drawings {
  const areas = createLayer(renderer, 'areas', { beforeLayer: 'edges' });
  const partition = createLayer(renderer, 'partition', { afterLayer: 'edges' });
  const lit = createLayer(renderer, 'flashes', { afterLayer: 'partition' });
  const picked = createLayer(renderer, 'picks', { afterLayer: 'hoverNodes' });
  const names = createLayer(renderer, 'names', { afterLayer: 'picks' });
  const above = createLayer(renderer, 'marks', { afterLayer: 'names' });
  // Sort the nodes by descending degree. Names are placed in this order, so the best-connected nodes are labeled first
  // if space is short.
  const degrees = computeDegrees(picture.x.length, picture);
  const order = Array.from(degrees.keys()).sort((a, b) => degrees[b] - degrees[a]);
  let places: NodePositions = picture;
  let hulls: Hulls | null = null;
  let communities: ArrayLike<number> | null = null;
  let areNamesShown = false;
  let pickTexts: readonly Room[] = [];
  let flashes: readonly Flash[] = [];
  let flashTimer: ReturnType<typeof setTimeout> | undefined;
  let cutOff: Uint8Array | undefined;
  let cuts = listCuts(picture, cutOff);

  const place = (node: number) => locateNode(renderer, node);

  function drawPicked(): void {
    const { selected, picks } = marks;
    pickTexts = [];
    picked.draw(
      picks &&
        ((context) => {
          pickTexts = drawPicks(context, selected!, picks, theme(), place);
        }),
    );
  }

  function writeNames(): void {
    const discs = listNamedDiscs(renderer, picture.names, order, marks, style, valueTextOf);
    const { width, height } = renderer.getDimensions();
    const size = { width, height: Math.max(0, height - footroom()) };
    areNamesShown = discs.length > 0;
    const { exchange } = marks;
    const arrow = exchange
      ? ([place(exchange.initiator), place(exchange.partner)] as const)
      : undefined;
    names.draw(
      areNamesShown
        ? (context) => drawNames(context, discs, size, theme(), pickTexts, arrow)
        : null,
    );
  }

  function drawLit(): void {
    lit.draw(
      flashes.length === 0 ? null : (context) => drawFlashes(context, flashes, theme(), place),
    );
  }

  function flash(next: readonly Flash[]): void {
    clearTimeout(flashTimer);
    flashes = next;
    drawLit();
    if (next.length > 0) flashTimer = setTimeout(flash, FLASH_MS, []);
  }

  function drawAreas(): void {
    if (communities === null) {
      areas.draw(null);
      return;
    }
    hulls ??= drawHulls(places, communities);
    const { image, left, top, width, height } = hulls;
    // Sigma's y axis points up.
    const from = renderer.graphToViewport({ x: left, y: -top });
    const to = renderer.graphToViewport({ x: left + width, y: -top - height });
    areas.draw((context) => {
      context.imageSmoothingQuality = 'high';
      context.drawImage(image, from.x, from.y, to.x - from.x, to.y - from.y);
    });
  }

  function drawPartition(): void {
    if (cutOff !== style.paint.affected?.cutOff) {
      cutOff = style.paint.affected?.cutOff;
      cuts = listCuts(picture, cutOff);
    }
    partition.draw(cuts.length === 0 ? null : (context) => drawCuts(context, cuts, theme(), place));
  }

  function drawAbove(): void {
    const isEmpty = Object.values(marks).every((mark) => mark === null);
    above.draw(
      isEmpty
        ? null
        : (context) => drawMarks(context, renderer, marks, theme(), style.colors, textOf),
    );
  }

  return {
    draw() {
      drawAreas();
      drawPartition();
      drawLit();
      drawPicked();
      writeNames();
      drawAbove();
    },
    repaint() {
      drawPartition();
      // The text on a node follows its value, and contrasts with its color.
      if (areNamesShown) writeNames();
    },
    drawMarks: drawAbove,
    drawSelection() {
      drawPicked();
      writeNames();
    },
    flash,
    showCommunities(next) {
      if (next === communities) return;
      communities = next;
      hulls = null;
      drawAreas();
    },
    place(next) {
      places = next;
      hulls = null;
    },
  };
}

/** A canvas above or below the nodes. Its coordinates are in CSS pixels. */
interface Layer {
  readonly context: CanvasRenderingContext2D;
  /**
   * Clears the layer and calls `drawing` to fill it. If `drawing` is null, the layer is hidden and has no rendering
   * cost.
   */
  draw(drawing: ((context: CanvasRenderingContext2D) => void) | null): void;
}

/** Adds a canvas to a sigma renderer. The canvas is resized together with the renderer. */
function createLayer(
  renderer: Sigma,
  id: string,
  where: { readonly beforeLayer: string } | { readonly afterLayer: string },
): Layer {
  const canvas = renderer.createCanvas(id, where);
  const context = canvas.getContext('2d')!;
  const fit = () => {
    const { width, height } = renderer.getDimensions();
    canvas.width = width * devicePixelRatio;
    canvas.height = height * devicePixelRatio;
    Object.assign(canvas.style, { width: `${width}px`, height: `${height}px` });
  };
  fit();
  renderer.on('resize', fit);
  return {
    context,
    draw(drawing) {
      // Hide an empty layer, because the browser composites all visible layers in every frame, which is slow without a
      // GPU.
      canvas.classList.toggle('empty', drawing === null);
      if (drawing === null) return;
      const { width, height } = renderer.getDimensions();
      const ratio = canvas.width / Math.max(1, width);
      context.setTransform(ratio, 0, 0, ratio, 0, 0);
      context.clearRect(0, 0, width, height);
      drawing(context);
    },
  };
}
