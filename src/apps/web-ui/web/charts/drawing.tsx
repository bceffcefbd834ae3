import { h, type SVGAttributes } from 'preact';
import { useWidth } from '../use-element.ts';
import type { Picture, SvgShape } from './svg.ts';

interface DrawingProps extends SVGAttributes<SVGSVGElement> {
  /** Draws the picture for a width in pixels. */
  draw: (width: number) => Pick<Picture, 'height' | 'shapes'>;
}

/** Shows a picture that fills the available width, and draws it again when that width changes. */
export function Drawing({ draw, ...attributes }: DrawingProps) {
  const [width, box] = useWidth();
  const { height, shapes } = draw(width);
  return (
    <div class="drawing" ref={box}>
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: it is hidden, unless the caller gives it a role and a label. */}
      <svg
        aria-hidden={attributes.role === undefined}
        display="block"
        width="100%"
        height={height}
        {...attributes}
      >
        {shapes.map(renderShape)}
      </svg>
    </div>
  );
}

function renderShape({ tag, attributes, text }: SvgShape, index: number) {
  const content = tag === 'text' || text === undefined ? text : h('title', {}, text);
  return h(tag, { key: index, ...attributes }, content);
}
