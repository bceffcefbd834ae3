import Graph from 'graphology';
import Sigma from 'sigma';
import { EdgeLineProgram, EdgeRectangleProgram } from 'sigma/rendering';
import type { Settings } from 'sigma/settings';
import type { Coordinates } from 'sigma/types';
import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { edgeOpacity, type GraphTheme, MANY_EDGES, resolveGraphTheme } from './colors.ts';
import { createDiscProgram, type DiscData, type DiscStyle, NoDiscs } from './disc-program.ts';
import { createDrawings } from './drawings.ts';
import type { Flash } from './flashes.ts';
import {
  computeRadii,
  computeViewBox,
  FOOTROOM,
  type NodePositions,
  nodeAt,
  PADDING,
  readHeadroom,
} from './geometry.ts';
import { shortName } from './names.ts';
import type { Marks } from './overlay.ts';
import type { Paint } from './paint.ts';

/** A graph drawn with WebGL. */
export interface DrawnGraph {
  /** Updates the node colors at the next frame, without redrawing edges and labels. */
  paint(paint: Paint): void;
  /** Highlights nodes and an exchange at the next frame. */
  mark(marks: Partial<Marks>): void;
  /** Lights edges for a moment, in place of those that are lit. */
  flash(flashes: readonly Flash[]): void;
  /**
   * Sets a value for each node, such as its degree, that determines how large the node is drawn. Null gives all nodes
   * the same size.
   */
  size(measure: ArrayLike<number> | null): void;
  /** Shows the area of each community, given the community of each node. Null hides the areas. */
  showCommunities(communities: ArrayLike<number> | null): void;
  /** Moves all nodes to new positions. Used while a layout is converging. */
  place(places: NodePositions): void;
  /** Applies the web UI's current theme. */
  retheme(): void;
  /** Adapts to a change in the size of the container element. */
  resize(): void;
  readonly camera: ReturnType<Sigma['getCamera']>;
  /** Moves the camera to a node. */
  centerOn(node: number): void;
  /** Releases all resources. */
  end(): void;
}

/** The callbacks of a drawn graph. */
export interface DrawnGraphOptions {
  /** Called with the node that was clicked, or with null if the background was clicked. */
  readonly picked: (node: number | null) => void;
  /** Returns the label of a hovered or highlighted node. */
  readonly textOf: (node: number) => string;
  /** Returns what stands on a node, or null for its name. */
  readonly valueTextOf: (node: number) => string | null;
}

/** A graph with at most this many nodes is legible without zooming in. */
const FEW_NODES = 400;

/**
 * Draws a graph into an element, which must already have a size.
 *
 * @throws Error if WebGL is unavailable
 */
export function drawGraph(
  element: HTMLElement,
  picture: GraphPicture,
  paint: Paint,
  { picked, textOf, valueTextOf }: DrawnGraphOptions,
): DrawnGraph {
  let theme = resolveGraphTheme();
  const style: DiscStyle = { paint, colors: theme.nodes, ground: theme.ground };
  const discs = createDiscProgram(style);
  const marks: Marks = {
    selected: null,
    exchange: null,
    hovered: null,
    flight: null,
    picks: null,
  };
  let places: NodePositions = { x: picture.x, y: picture.y };
  let radii = computeRadii(picture.x.length, null, areaOf(element));
  const graph = sigmaGraph(picture, radii);
  // Sigma renders as soon as it is created, and drawing edges is slow without a GPU. To avoid rendering the edges
  // twice, create the renderer with an empty graph, then set the bounding box, and only then set the real graph.
  const renderer = new Sigma(new Graph(), element, {
    ...sigmaSettings(picture.sources.length),
    ...themeSettings(picture.sources.length, theme),
    nodeProgramClasses: { disc: discs.programClass },
    nodeHoverProgramClasses: { disc: NoDiscs },
  });
  let headroom = readHeadroom(element);
  const fit = () => renderer.setCustomBBox(computeViewBox(places, element.clientHeight, headroom));
  fit();
  renderer.setGraph(graph);
  const drawings = createDrawings(renderer, picture, {
    style,
    marks,
    theme: () => theme,
    textOf,
    valueTextOf,
    footroom: () => (headroom > 0 ? FOOTROOM : 0),
  });
  // Draw the layers once now, because sigma's first render happened before the `afterRender` listener could be
  // attached.
  drawings.draw();
  renderer.on('afterRender', drawings.draw);

  const { drawSoon, cancelFrame } = createFrameScheduler({
    nodes() {
      discs.repaint();
      drawings.repaint();
    },
    selection: drawings.drawSelection,
    marks: drawings.drawMarks,
  });

  const nodeUnder = (point: Coordinates) => {
    const perPixel = 1 / renderer.getGraphToViewportRatio();
    const reaches = radii.map((radius) => Math.max(7, 1.35 * renderer.scaleSize(radius)));
    // Sigma's y axis points up.
    const { x, y } = renderer.viewportToGraph(point);
    return nodeAt({ x, y: -y }, places, reaches, perPixel);
  };
  const hover = (hovered: number | null) => {
    if (hovered === marks.hovered) return;
    marks.hovered = hovered;
    element.style.cursor = hovered === null ? '' : 'pointer';
    drawSoon('marks');
  };
  bindPointer(renderer, nodeUnder, hover, picked);

  // Remember the container dimensions for which the node sizes were last computed, so that `resize` can detect a
  // change. Sigma's own dimensions cannot be used for this check, because sigma may already have updated them when the
  // window was resized.
  let fitted = renderer.getDimensions();
  let measure: ArrayLike<number> | null = null;
  const resizeNodes = () => {
    radii = computeRadii(picture.x.length, measure, areaOf(element));
    graph.updateEachNodeAttributes((_, data) => ({ ...data, size: radii[data.node] }), {
      attributes: ['size'],
    });
  };

  return {
    paint(next) {
      style.paint = next;
      drawSoon('nodes');
    },
    mark(changes) {
      // Names make way for the rings of marked nodes.
      if ('selected' in changes) drawSoon('selection');
      Object.assign(marks, changes);
      drawSoon('marks');
    },
    flash: drawings.flash,
    size(next) {
      if (next === measure) return;
      measure = next;
      resizeNodes();
    },
    showCommunities: drawings.showCommunities,
    place(next) {
      places = next;
      drawings.place(next);
      fit();
      graph.updateEachNodeAttributes(
        (_, data) => ({ ...data, x: next.x[data.node], y: -next.y[data.node] }),
        { attributes: ['x', 'y'] },
      );
    },
    retheme() {
      const now = resolveGraphTheme();
      if (JSON.stringify(now) === JSON.stringify(theme)) return;
      theme = now;
      style.ground = theme.ground;
      style.colors = theme.nodes;
      renderer.setSettings(themeSettings(picture.sources.length, theme));
    },
    resize() {
      if (element.offsetWidth === fitted.width && element.offsetHeight === fitted.height) return;
      fitted = renderer.resize().getDimensions();
      headroom = readHeadroom(element);
      fit();
      resizeNodes();
    },
    camera: renderer.getCamera(),
    centerOn(node) {
      const { x, y } = renderer.getNodeDisplayData(String(node))!;
      const camera = renderer.getCamera();
      const maxRatio = picture.x.length <= FEW_NODES ? 1 : 0.4;
      // Do not move the camera if the graph is small and already fully visible.
      if (camera.ratio < 1 || maxRatio < 1) {
        camera.setState({ x, y, ratio: Math.min(camera.ratio, maxRatio) });
      }
    },
    end() {
      cancelFrame();
      drawings.flash([]);
      renderer.kill();
    },
  };
}

/** Redraws at the next frame only the layers that changed, because drawing each layer is slow without a GPU. */
function createFrameScheduler<Layer extends string>(draw: Record<Layer, () => void>) {
  const dirty = new Set<Layer>();
  let frameId = 0;
  return {
    drawSoon(layer: Layer): void {
      dirty.add(layer);
      frameId ||= requestAnimationFrame(() => {
        frameId = 0;
        for (const changed of dirty) draw[changed]();
        dirty.clear();
      });
    },
    cancelFrame: () => cancelAnimationFrame(frameId),
  };
}

/** Reports the node that the user hovers over, clicks or taps, or null for the background. */
function bindPointer(
  renderer: Sigma,
  nodeUnder: (point: Coordinates) => number | null,
  onHover: (node: number | null) => void,
  onPick: (node: number | null) => void,
): void {
  const mouse = renderer.getMouseCaptor();
  const touch = renderer.getTouchCaptor();
  // Remove sigma's own pointer handlers. To find the node under the pointer, they would read pixels back from WebGL on
  // every move.
  mouse.removeAllListeners();
  touch.removeAllListeners();
  mouse.on('mousemove', (point) => onHover(nodeUnder(point)));
  mouse.on('mouseleave', () => onHover(null));
  mouse.on('click', (point) => onPick(nodeUnder(point)));
  touch.on('tap', ({ touches, previousTouches }) => {
    const point = touches[0] ?? previousTouches[0];
    if (point !== undefined) onPick(nodeUnder(point));
  });
}

function areaOf(element: HTMLElement): number {
  return Math.max(1, element.clientWidth * element.clientHeight);
}

/** Converts a graph to sigma's format. The keys of nodes and edges are their indices. */
function sigmaGraph({ names, sources, targets, x, y }: GraphPicture, radii: Float32Array): Graph {
  const graph = new Graph({ type: 'undirected', allowSelfLoops: false });
  for (let node = 0; node < x.length; node++) {
    const data: DiscData & Record<string, unknown> = {
      node,
      x: x[node],
      // Sigma's y axis points up.
      y: -y[node],
      size: radii[node],
      label: shortName(names[node] ?? String(node)),
    };
    graph.addNode(String(node), data);
  }
  for (let edge = 0; edge < sources.length; edge++) {
    graph.addEdgeWithKey(String(edge), String(sources[edge]), String(targets[edge]));
  }
  return graph;
}

/** With more edges than this, edges are hidden while the camera moves. */
const TOO_MANY_EDGES = 20_000;

/** Returns sigma's theme-independent settings for a graph with this many edges. */
function sigmaSettings(edges: number): Partial<Settings> {
  return {
    allowInvalidContainer: true,
    defaultNodeType: 'disc',
    defaultEdgeType: 'edge',
    edgeProgramClasses: { edge: edges > MANY_EDGES ? EdgeLineProgram : EdgeRectangleProgram },
    defaultDrawNodeHover: () => {},
    renderLabels: false,
    hideEdgesOnMove: edges > TOO_MANY_EDGES,
    minCameraRatio: 0.02,
    maxCameraRatio: 4,
    stagePadding: PADDING,
    minEdgeThickness: 1.5,
    zoomingRatio: 1.4,
  };
}

/** Returns sigma's settings for a theme. */
function themeSettings(edges: number, { line }: GraphTheme): Partial<Settings> {
  const opacity = edgeOpacity(edges);
  // Sigma expects colors with premultiplied alpha.
  const parts = line.map((part) => Math.round(part * opacity));
  return {
    defaultEdgeColor: `rgba(${parts.join(', ')}, ${opacity.toFixed(3)})`,
  };
}
