import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { resolveColor, useTheme } from '../charts/colors.ts';
import './sketch.css';
import { drawSketch, type SketchColors, type Sketched } from './sketch.ts';

/** A thumbnail of a graph that fills the width of its container. */
export function Sketch({
  picture,
  states,
  label,
}: {
  picture: Sketched;
  /** The state of each node: `UNINFORMED`, `INFORMED` or `NEWS`. If omitted, all nodes look the same. */
  states?: Uint8Array;
  /** A description for screen readers. */
  label: string;
}) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const [width, setWidth] = useState(0);
  const theme = useTheme();
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => setWidth(canvas.current!.clientWidth));
    observer.observe(canvas.current!);
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    const { clientWidth, clientHeight } = canvas.current!;
    const context = canvas.current!.getContext('2d');
    if (context === null || clientWidth === 0) return;
    const density = Math.min(3, devicePixelRatio || 1);
    canvas.current!.width = Math.round(clientWidth * density);
    canvas.current!.height = Math.round(clientHeight * density);
    context.scale(density, density);
    const shown = states ?? new Uint8Array(picture.x.length);
    drawSketch(context, picture, shown, resolveSketchColors(states === undefined), [
      clientWidth,
      clientHeight,
    ]);
  }, [picture, states, width, theme]);
  return <canvas class="sketch" ref={canvas} role="img" aria-label={label} />;
}

function resolveSketchColors(isPlain: boolean): SketchColors {
  const [line, informed, ground, uninformed, news] = [
    'var(--edge)',
    'var(--informed)',
    'var(--ground)',
    isPlain ? 'var(--quiet)' : 'var(--uninformed)',
    'var(--news)',
  ].map((color) => resolveColor(color));
  return { line, informed, ground, states: [uninformed, informed, news] };
}
