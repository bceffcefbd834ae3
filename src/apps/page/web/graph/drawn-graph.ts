import Graph from 'graphology';
import Sigma from 'sigma';
import { EdgeLineProgram, EdgeRectangleProgram } from 'sigma/rendering';
import type { Settings } from 'sigma/settings';
import type { Coordinates } from 'sigma/types';
import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { edgeOpacity, type GraphTheme, MANY_EDGES, themeNow } from './colors.ts';
import { createDiscProgram, type DiscData, type DiscLook, NoDiscs } from './disc-program.ts';
import { createDrawings } from './drawings.ts';
import { boxBelow, nodeAt, PADDING, type Places, radiiOf } from './geometry.ts';
import { shortName } from './names.ts';
import type { Marks } from './overlay.ts';
import type { Paint } from './paint.ts';

/** A graph drawn with WebGL. */
export interface DrawnGraph {
  /** Changes the colors at the next frame, without redrawing edges and labels. */
  paint(paint: Paint): void;
  /** Highlights nodes and an exchange at the next frame. */
  mark(marks: Partial<Marks>): void;
  /** Sets the measure that determines the areas of nodes; null: all have the same size. */
  size(measure: ArrayLike<number> | null): void;
  /** Shows the areas of communities, given by node; null: none. */
  showCommunities(communities: ArrayLike<number> | null): void;
  /** Moves all nodes, while a layout settles. */
  place(places: Places): void;
  /** Applies the current theme of the page. */
  retheme(): void;
  /** Adapts to a new size of the element. */
  resize(): void;
  readonly camera: ReturnType<Sigma['getCamera']>;
  /** Moves the camera to a node. */
  lookAt(node: number): void;
  /** Releases all resources. */
  end(): void;
}

/** Callbacks and space of a drawn graph. */
export interface DrawnGraphOptions {
  /** Height of the space for texts above the graph, in pixels. */
  readonly headroom: number;
  /** Called when a node is clicked, or with null for the background. */
  readonly picked: (node: number | null) => void;
  /** Returns the label of a hovered or highlighted node. */
  readonly textOf: (node: number) => string;
}

/** Up to this number of nodes, the whole graph can be read. */
const FEW_NODES = 400;

/**
 * Draws a graph into an element that has a size.
 *
 * @throws Error if WebGL is missing
 */
export function drawGraph(
  element: HTMLElement,
  picture: GraphPicture,
  paint: Paint,
  { picked, textOf, headroom }: DrawnGraphOptions,
): DrawnGraph {
  let theme = themeNow();
  const look: DiscLook = { paint, colors: theme.nodes, ground: theme.ground };
  const discs = createDiscProgram(look);
  const marks: Marks = { selected: null, exchange: null, hovered: null, flight: null };
  let places: Places = { x: picture.x, y: picture.y };
  let radii = radiiOf(picture.x.length, null, areaOf(element));
  const graph = sigmaGraph(picture, radii);
  // Sigma renders at once, and edges are slow without a GPU, so it gets the graph after its section.
  const renderer = new Sigma(new Graph(), element, {
    ...sigmaSettings(picture.sources.length),
    ...themeSettings(picture.sources.length, theme),
    nodeProgramClasses: { disc: discs.programClass },
    nodeHoverProgramClasses: { disc: NoDiscs },
  });
  const fit = () => renderer.setCustomBBox(boxBelow(places, element.clientHeight, headroom));
  if (headroom > 0) fit();
  renderer.setGraph(graph);
  const drawings = createDrawings(renderer, picture, { look, marks, theme: () => theme, textOf });
  // Sigma has already rendered once.
  drawings.draw();
  renderer.on('afterRender', drawings.draw);

  let waiting = 0;
  let repaint = false;
  let remark = false;
  // Redraws only layers that changed, since each is slow without a GPU.
  const drawSoon = (what: 'nodes' | 'marks') => {
    if (what === 'nodes') repaint = true;
    else remark = true;
    waiting ||= requestAnimationFrame(() => {
      waiting = 0;
      if (repaint) discs.repaint();
      if (repaint) drawings.repaint();
      if (remark) drawings.drawMarks();
      repaint = remark = false;
    });
  };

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
  const [mouse, touch] = [renderer.getMouseCaptor(), renderer.getTouchCaptor()];
  // Sigma's own handlers would read pixels at every move of the pointer.
  mouse.removeAllListeners();
  touch.removeAllListeners();
  mouse.on('mousemove', (point) => hover(nodeUnder(point)));
  mouse.on('mouseleave', () => hover(null));
  mouse.on('click', (point) => picked(nodeUnder(point)));
  touch.on('tap', ({ touches, previousTouches }) => {
    const point = touches[0] ?? previousTouches[0];
    if (point !== undefined) picked(nodeUnder(point));
  });

  // Sigma's own dimensions do not show whether nodes fit, since it also resizes itself with the window.
  let fitted = renderer.getDimensions();
  let measure: ArrayLike<number> | null = null;
  const resizeNodes = () => {
    radii = radiiOf(picture.x.length, measure, areaOf(element));
    graph.updateEachNodeAttributes((_, data) => ({ ...data, size: radii[data.node] }), {
      attributes: ['size'],
    });
  };

  return {
    paint(next) {
      look.paint = next;
      drawSoon('nodes');
    },
    mark(changes) {
      Object.assign(marks, changes);
      drawSoon('marks');
    },
    size(next) {
      if (next === measure) return;
      measure = next;
      resizeNodes();
    },
    showCommunities: drawings.showCommunities,
    place(next) {
      places = next;
      drawings.place(next);
      if (headroom > 0) fit();
      graph.updateEachNodeAttributes(
        (_, data) => ({ ...data, x: next.x[data.node], y: -next.y[data.node] }),
        { attributes: ['x', 'y'] },
      );
    },
    retheme() {
      const now = themeNow();
      if (JSON.stringify(now) === JSON.stringify(theme)) return;
      theme = now;
      look.ground = theme.ground;
      look.colors = theme.nodes;
      renderer.setSettings(themeSettings(picture.sources.length, theme));
    },
    resize() {
      if (element.offsetWidth === fitted.width && element.offsetHeight === fitted.height) return;
      fitted = renderer.resize().getDimensions();
      if (headroom > 0) fit();
      resizeNodes();
    },
    camera: renderer.getCamera(),
    lookAt(node) {
      const { x, y } = renderer.getNodeDisplayData(String(node))!;
      const camera = renderer.getCamera();
      const most = picture.x.length <= FEW_NODES ? 1 : 0.4;
      // A small graph that is completely visible does not move.
      if (camera.ratio < 1 || most < 1) {
        camera.setState({ x, y, ratio: Math.min(camera.ratio, most) });
      }
    },
    end() {
      cancelAnimationFrame(waiting);
      renderer.kill();
    },
  };
}

function areaOf(element: HTMLElement): number {
  return Math.max(1, element.clientWidth * element.clientHeight);
}

/** Converts a graph for sigma. Keys of nodes and edges are their numbers. */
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

/** Above this number, edges are hidden while the camera moves. */
const TOO_MANY_EDGES = 20_000;

/** Returns sigma's settings for a graph of this size, without the theme's. */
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
  // Sigma blends premultiplied colors.
  const parts = line.map((part) => Math.round(part * opacity));
  return {
    defaultEdgeColor: `rgba(${parts.join(', ')}, ${opacity.toFixed(3)})`,
  };
}
