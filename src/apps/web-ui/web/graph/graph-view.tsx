import './graph.css';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useTheme } from '../charts/colors.ts';
import { type CameraLink, moveCamera } from './camera.ts';
import { resolveGraphTheme } from './colors.ts';
import type { DrawnGraph } from './drawn-graph.ts';
import type { Flash } from './flashes.ts';
import type { Flight } from './flight.ts';
import { LARGE_GRAPH, type NodePositions, readHeadroom } from './geometry.ts';
import { shortName } from './names.ts';
import type { Paint } from './paint.ts';
import type { NeighborPick } from './picks.ts';
import { drawStill } from './still.ts';
import { Zoom } from './zoom.tsx';

export interface GraphViewProps {
  /** The graph. Passing a new object redraws the graph from scratch. */
  readonly picture: GraphPicture;
  /** The node colors, from `computePaint`. Updating them is fast enough for 60 rounds per second. */
  readonly paint: Paint;
  /** A description for screen readers. */
  readonly label: string;
  /** A non-negative per-node measure that determines each node's area. Null gives all nodes the same size. */
  readonly sizes?: ArrayLike<number> | null;
  /** The node positions while a layout is converging. Defaults to the positions in `picture`. */
  readonly places?: NodePositions | null;
  /** The community of each node, shown as colored areas. Null hides communities. */
  readonly communities?: ArrayLike<number> | null;
  /** The selected node, or null if there is no selection. */
  readonly selected?: number | null;
  /** Edges that light up for a moment each time a new array is passed. */
  readonly flashes?: readonly Flash[] | null;
  /** The exchange to highlight, as an arrow from its initiator to its partner. */
  readonly exchange?: { readonly initiator: number; readonly partner: number } | null;
  /** The messages in flight, or null if there are none. */
  readonly flight?: Flight | null;
  /**
   * Called with the node that the user selects, or with null to clear the selection. If omitted, nodes cannot be
   * selected.
   */
  readonly onSelect?: (node: number | null) => void;
  /** Returns the label of a hovered or highlighted node. Defaults to the node's name. */
  readonly textOf?: (node: number) => string;
  /** Returns the text on a node, which may change only with `paint`. Names then stand beside the nodes. */
  readonly valueTextOf?: (node: number) => string;
  /** How the selected node rates its neighbors. The rest of the graph then fades. */
  readonly picks?: readonly NeighborPick[] | null;
  /** The node to move the camera to. The camera moves each time a new object is passed. */
  readonly centerOn?: { readonly node: number } | null;
  /** Graphs that are given the same link object pan and zoom together. */
  readonly link?: CameraLink;
}

/** A drawn graph that the user can pan and zoom by mouse, touch and keyboard. */
export function GraphView(props: GraphViewProps) {
  const { picture, paint, label, sizes = null, communities = null, link } = props;
  const { selected = null, flashes = null, exchange = null, flight = null, places = null } = props;
  const picks = selected === null ? null : (props.picks ?? null);
  const box = useRef<HTMLDivElement>(null);
  // The latest props for each picture. A drawing outlasts its picture by a frame, and the callbacks of the next picture
  // may not know its nodes.
  const latest = useMemo(() => ({ current: props }), [picture]);
  latest.current = props;
  const [drawing, setDrawing] = useState<{ of: typeof picture; graph: DrawnGraph } | null>(null);
  // The drawing of the last picture outlasts one render, and may lack the nodes that the new props refer to.
  const drawn = drawing?.of === picture ? drawing.graph : null;
  const [problem, setProblem] = useState<string | null>(null);
  const [attempt, setAttempt] = useState(0);
  const theme = useTheme();

  useEffect(() => {
    const element = box.current!;
    let current: DrawnGraph | null = null;
    let isDisposed = false;
    const lost = () =>
      setProblem('The browser stopped drawing this graph, because too many graphs are open.');
    // Import dynamically, because loading sigma throws if WebGL is unavailable.
    import('./drawn-graph.ts').then(
      ({ drawGraph }) => {
        if (isDisposed) return;
        try {
          current = drawGraph(element, picture, latest.current.paint, {
            picked: (node) => latest.current.onSelect?.(node),
            textOf: (node) =>
              latest.current.textOf?.(node) ?? shortName(picture.names[node] ?? `${node}`),
            valueTextOf: (node) => latest.current.valueTextOf?.(node) ?? null,
          });
          element.addEventListener('webglcontextlost', lost, { capture: true });
          setProblem(null);
          setDrawing({ of: picture, graph: current });
        } catch {
          setProblem(NO_WEBGL);
        }
      },
      () => {
        if (!isDisposed) setProblem(NO_WEBGL);
      },
    );
    return () => {
      isDisposed = true;
      element.removeEventListener('webglcontextlost', lost, { capture: true });
      current?.end();
      setDrawing(null);
    };
  }, [picture, attempt]);

  useLayoutEffect(() => drawn?.paint(paint), [drawn, paint]);
  useLayoutEffect(() => drawn?.size(sizes), [drawn, sizes]);
  useLayoutEffect(() => drawn?.showCommunities(communities), [drawn, communities]);
  // The labels of highlighted nodes include the nodes' values, so they must be redrawn when the values change.
  const texts = [selected, exchange?.initiator, exchange?.partner].map((node) =>
    node === null || node === undefined ? '' : props.textOf?.(node),
  );
  useLayoutEffect(
    () => drawn?.mark({ selected, exchange, picks }),
    [drawn, selected, picks, exchange?.initiator, exchange?.partner, ...texts],
  );
  useLayoutEffect(() => drawn?.mark({ flight }), [drawn, flight]);
  useLayoutEffect(() => drawn?.flash(flashes ?? []), [drawn, flashes]);
  useLayoutEffect(() => {
    if (places !== null) drawn?.place(places);
  }, [drawn, places]);
  const { centerOn = null } = props;
  // In a later picture, the index may mean another node, or none.
  const searched = useMemo(() => picture, [centerOn]);
  useEffect(() => {
    if (centerOn !== null && searched === picture) drawn?.centerOn(centerOn.node);
  }, [drawn, centerOn]);
  useEffect(() => drawn?.retheme(), [drawn, theme]);
  useEffect(() => {
    if (drawn === null) return;
    const watching = new ResizeObserver(() => drawn.resize());
    watching.observe(box.current!);
    return () => watching.disconnect();
  }, [drawn]);
  useEffect(() => (drawn === null ? undefined : link?.join(drawn.camera)), [drawn, link]);

  const move = (key: string) => drawn !== null && moveCamera(drawn.camera, key);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    if (!move(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div class="graph">
      <div
        class="graph-canvas"
        role="img"
        aria-label={label}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard moves and zooms the graph.
        tabIndex={0}
        ref={box}
        // Prevent clicks from focusing the graph. A focused graph handles keys that would otherwise trigger the page's
        // keyboard shortcuts.
        onMouseDown={(event) => event.preventDefault()}
        onKeyDown={onKeyDown}
      />
      {drawn === null && problem === null && picture.x.length > LARGE_GRAPH && (
        <StaticPreview picture={picture} paint={paint} />
      )}
      {problem !== null && (
        <p class="graph-problem" role="status">
          {problem} The table of values shows the same data.{' '}
          <button type="button" onClick={() => setAttempt(attempt + 1)}>
            Redraw
          </button>
        </p>
      )}
      <Zoom onKey={move} />
    </div>
  );
}

/** A static image that is shown until WebGL has drawn the graph. */
function StaticPreview({ picture, paint }: Pick<GraphViewProps, 'picture' | 'paint'>) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const element = canvas.current!;
    const image = new ImageData(element.clientWidth || 1, element.clientHeight || 1);
    drawStill(image, picture, paint, resolveGraphTheme(), readHeadroom(element));
    Object.assign(element, { width: image.width, height: image.height });
    // `willReadFrequently` keeps the canvas in main memory, so that drawing it does not wait for the GPU.
    element.getContext('2d', { willReadFrequently: true })?.putImageData(image, 0, 0);
  }, [picture, paint]);
  return <canvas class="graph-still" ref={canvas} />;
}

const NO_WEBGL = 'This browser cannot draw the graph: WebGL is missing or disabled.';
