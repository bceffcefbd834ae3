import '../../graph/graph.css';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useTheme } from '../../charts/colors.ts';
import { type Movable, moveCamera } from '../../graph/camera.ts';
import { computeBounds, computeRadii, nodeAt } from '../../graph/geometry.ts';
import { Zoom } from '../../graph/zoom.tsx';
import type { Arrangement } from './arrangement.ts';
import { drawAbove, drawBelow, type Moment, type Projection, resolvePalette } from './draw.ts';
import { countUpTo } from './scene.ts';

type Viewport = ReturnType<Movable['getState']>;
type Size = readonly [width: number, height: number];

/** The viewport that shows all nodes. */
export const FULL_VIEWPORT: Viewport = { x: 0.5, y: 0.5, ratio: 1 };

interface PictureProps {
  readonly moment: Moment;
  readonly arrangement: Arrangement;
  /** A description for screen readers. */
  readonly label: string;
  readonly section: Viewport;
  readonly onSection: (section: Viewport) => void;
  readonly onSelect: (node: number | null) => void;
  /** What lies over the picture. */
  readonly children: ComponentChildren;
}

/**
 * `PADDING` is the margin around the nodes. `REACH` is the minimum radius of a node's clickable area. Both are in
 * pixels.
 */
const PADDING = 32;
const REACH = 12;

/** Draws a moment of a recording. The user can pan and zoom with the mouse or the keyboard. */
export function Picture({
  moment,
  arrangement,
  label,
  section,
  onSection,
  onSelect,
  children,
}: PictureProps) {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<Size>([0, 0]);
  useLayoutEffect(() => {
    const element = box.current!;
    const observer = new ResizeObserver(() => setSize([element.clientWidth, element.clientHeight]));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  const palette = useMemo(resolvePalette, [useTheme()]);
  const projection = useMemo(
    () => project(arrangement, size, section),
    [arrangement, size, section],
  );
  const { scene, time, hidden } = moment;
  const { edges } = scene.recording;
  const changes = hidden.has('edges')
    ? 0
    : countUpTo(edges!.times, time) + countUpTo(scene.outages.times, time);
  const layer = (index: number) =>
    resetCanvas(box.current!.children[index] as HTMLCanvasElement, size);
  useLayoutEffect(
    () => drawBelow(layer(0), projection, moment, palette),
    [projection, palette, scene, hidden, changes],
  );
  useLayoutEffect(
    () => drawAbove(layer(1), projection, moment, palette),
    [projection, palette, moment],
  );

  const camera: Movable = {
    getState: () => section,
    setState: (next) => onSection({ ...next, ratio: Math.min(1, Math.max(0.02, next.ratio)) }),
  };
  const dragged = useRef(0);
  const nodeUnder = ({ offsetX: x, offsetY: y }: MouseEvent) =>
    nodeAt(
      { x, y },
      projection,
      projection.x.map(() => Math.max(REACH, projection.radius)),
      1,
    );
  return (
    <div class="graph">
      <div
        class="graph-canvas"
        role="img"
        aria-label={label}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard moves and zooms the picture.
        tabIndex={0}
        ref={box}
        style={{ touchAction: section.ratio < 1 ? 'none' : 'auto' }}
        // Keep clicks from moving the focus here, so that the view's keyboard shortcuts keep working.
        onMouseDown={(event) => event.preventDefault()}
        onPointerDown={() => {
          dragged.current = 0;
        }}
        onPointerMove={(event) => {
          const { buttons, movementX, movementY, currentTarget } = event;
          currentTarget.style.cursor = nodeUnder(event) === null ? '' : 'pointer';
          if (buttons !== 1 || section.ratio === 1) return;
          dragged.current += Math.hypot(movementX, movementY);
          const step = section.ratio / Math.min(...size);
          onSection({
            ...section,
            x: section.x - movementX * step,
            y: section.y + movementY * step,
          });
        }}
        onClick={(event) => dragged.current < REACH && onSelect(nodeUnder(event))}
        onKeyDown={(event) => {
          const isPlain = !(event.ctrlKey || event.metaKey || event.altKey);
          if (isPlain && moveCamera(camera, event.key)) event.preventDefault();
        }}
      >
        <canvas />
        <canvas />
      </div>
      {children}
      <Zoom hasFit={section.ratio < 1} onKey={(key) => moveCamera(camera, key)} />
    </div>
  );
}

/** Resizes and clears a canvas, and returns its context, scaled to CSS pixels. */
function resetCanvas(canvas: HTMLCanvasElement, size: Size): CanvasRenderingContext2D {
  const [width, height] = size.map((length) => Math.round(length * devicePixelRatio));
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  const context = canvas.getContext('2d')!;
  context.reset();
  context.scale(devicePixelRatio, devicePixelRatio);
  return context;
}

function project(
  { x, y, guides }: Arrangement,
  [width, height]: Size,
  section: Viewport,
): Projection {
  const around = (places: ArrayLike<number>, axis: 'x' | 'y') =>
    computeBounds([
      ...computeBounds(places),
      ...guides.flatMap((guide) => [guide[axis] - guide.radius, guide[axis] + guide.radius]),
    ]);
  const [left, right] = around(x, 'x');
  const [top, bottom] = around(y, 'y');
  const room = (length: number, extent: number) =>
    Math.max(1, length - 2 * PADDING) / (extent || 1e-9);
  const fit = Math.min(room(width, right - left), room(height, bottom - top));
  const scale = fit / section.ratio;
  const side = Math.min(width, height) / section.ratio;
  // The y axis of the viewport points up, unlike that of the canvas.
  const toX = (at: number) =>
    width / 2 + (at - (left + right) / 2) * scale - (section.x - 0.5) * side;
  const toY = (at: number) =>
    height / 2 + (at - (top + bottom) / 2) * scale + (section.y - 0.5) * side;
  const [defaultRadius] = computeRadii(
    x.length,
    null,
    (0.6 * Math.min(width, height) ** 2) / section.ratio,
  );
  return {
    x: Float32Array.from(x, toX),
    y: Float32Array.from(y, toY),
    radius: Math.min(9, defaultRadius),
    guides: guides.map((guide) => ({
      ...guide,
      x: toX(guide.x),
      y: toY(guide.y),
      radius: guide.radius * scale,
    })),
  };
}
