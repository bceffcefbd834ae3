import './graph.css';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { GraphPicture } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useTheme } from '../charts/colors.ts';
import { type CameraLink, moveCamera, ZOOMS } from './camera.ts';
import { themeNow } from './colors.ts';
import type { DrawnGraph } from './drawn-graph.ts';
import type { Flight } from './flight.ts';
import { LARGE_GRAPH, type Places } from './geometry.ts';
import { shortName } from './names.ts';
import type { Paint } from './paint.ts';
import { drawStill } from './still.ts';

export interface GraphViewProps {
  /** The graph. A new object is drawn from scratch. */
  readonly picture: GraphPicture;
  /** The colors of the nodes, from paintOf. Changes are fast enough for 60 rounds per second. */
  readonly paint: Paint;
  /** A description for screen readers. */
  readonly label: string;
  /** By node: a measure of at least 0 that determines the node's area; null: all nodes have the same size. */
  readonly sizes?: ArrayLike<number> | null;
  /** The positions of nodes while a layout settles; absent: those of the picture. */
  readonly places?: Places | null;
  /** By node: the community, whose area is colored; null: communities are hidden. */
  readonly communities?: ArrayLike<number> | null;
  /** The selected node; null: none. */
  readonly selected?: number | null;
  /** The exchange to highlight, as an arrow from its initiator to its partner. */
  readonly exchange?: { readonly initiator: number; readonly partner: number } | null;
  /** Height of the space for texts above the graph, in pixels. */
  readonly headroom?: number;
  /** The messages on their way; null: none. */
  readonly flight?: Flight | null;
  /** Called when the user selects a node, or null to clear the selection. Absent: nodes cannot be selected. */
  readonly onSelect?: (node: number | null) => void;
  /** Returns the label of a hovered or highlighted node; absent: its name. */
  readonly textOf?: (node: number) => string;
  /** A new object moves the camera to its node. */
  readonly lookAt?: { readonly node: number } | null;
  /** Graphs with the same link show the same section. */
  readonly link?: CameraLink;
}

/** A drawn graph that can be moved and zoomed by mouse, touch and keyboard. */
export function GraphView(props: GraphViewProps) {
  const { picture, paint, label, sizes = null, communities = null, link } = props;
  const { selected = null, exchange = null, flight = null, places = null } = props;
  const box = useRef<HTMLDivElement>(null);
  // The callbacks of the latest render, for the drawing's event handlers.
  const latest = useRef(props);
  latest.current = props;
  const [drawn, setDrawn] = useState<DrawnGraph | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [attempt, setAttempt] = useState(0);
  const theme = useTheme();

  useEffect(() => {
    const element = box.current!;
    let current: DrawnGraph | null = null;
    let left = false;
    const lost = () =>
      setProblem('The browser stopped drawing this graph, because too many graphs are open.');
    // Loading sigma fails without WebGL, so it is imported here.
    import('./drawn-graph.ts').then(
      ({ drawGraph }) => {
        if (left) return;
        try {
          current = drawGraph(element, picture, latest.current.paint, {
            headroom: latest.current.headroom ?? 0,
            picked: (node) => latest.current.onSelect?.(node),
            textOf: (node) =>
              latest.current.textOf?.(node) ?? shortName(picture.names[node] ?? `${node}`),
          });
          element.addEventListener('webglcontextlost', lost, { capture: true });
          setProblem(null);
          setDrawn(current);
        } catch {
          setProblem(NO_WEBGL);
        }
      },
      () => {
        if (!left) setProblem(NO_WEBGL);
      },
    );
    return () => {
      left = true;
      element.removeEventListener('webglcontextlost', lost, { capture: true });
      current?.end();
      setDrawn(null);
    };
  }, [picture, attempt]);

  useLayoutEffect(() => drawn?.paint(paint), [drawn, paint]);
  useLayoutEffect(() => drawn?.size(sizes), [drawn, sizes]);
  useLayoutEffect(() => drawn?.showCommunities(communities), [drawn, communities]);
  // Labels of highlighted nodes contain their values, so they change with the colors.
  const texts = [selected, exchange?.initiator, exchange?.partner].map((node) =>
    node === null || node === undefined ? '' : props.textOf?.(node),
  );
  useLayoutEffect(
    () => drawn?.mark({ selected, exchange }),
    [drawn, selected, exchange?.initiator, exchange?.partner, ...texts],
  );
  useLayoutEffect(() => drawn?.mark({ flight }), [drawn, flight]);
  useLayoutEffect(() => {
    if (places !== null) drawn?.place(places);
  }, [drawn, places]);
  const { lookAt = null } = props;
  useEffect(() => {
    if (lookAt !== null) drawn?.lookAt(lookAt.node);
  }, [drawn, lookAt]);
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
        // Clicks do not move the focus here, so that the page's shortcuts keep working.
        onMouseDown={(event) => event.preventDefault()}
        onKeyDown={onKeyDown}
      />
      {drawn === null && problem === null && picture.x.length > LARGE_GRAPH && (
        <Still picture={picture} paint={paint} headroom={props.headroom} />
      )}
      {problem !== null && (
        <p class="graph-problem" role="status">
          {problem} The table of values shows the same data.{' '}
          <button type="button" onClick={() => setAttempt(attempt + 1)}>
            Redraw
          </button>
        </p>
      )}
      <div class="graph-zoom">
        {ZOOMS.map(([key, sign, name]) => (
          <button type="button" key={key} aria-label={name} title={name} onClick={() => move(key)}>
            {sign}
          </button>
        ))}
      </div>
    </div>
  );
}

/** The graph until WebGL draws it. */
function Still({
  picture,
  paint,
  headroom = 0,
}: Pick<GraphViewProps, 'picture' | 'paint' | 'headroom'>) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const element = canvas.current!;
    const image = new ImageData(element.clientWidth || 1, element.clientHeight || 1);
    drawStill(image, picture, paint, themeNow(), headroom);
    Object.assign(element, { width: image.width, height: image.height });
    // This keeps the canvas in memory, so that it does not wait for the GPU either.
    element.getContext('2d', { willReadFrequently: true })?.putImageData(image, 0, 0);
  }, [picture, paint, headroom]);
  return <canvas class="graph-still" ref={canvas} />;
}

const NO_WEBGL = 'This browser cannot draw the graph: WebGL is missing or disabled.';
