import { DOMParser } from '@xmldom/xmldom';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type SvgShape, svgFile } from './svg.ts';

/** Texts with many characters that are special in XML. */
const TEXT = fc.string({ unit: fc.constantFrom(...`<>&;"'/]![-ab é漢🙂`) });

function refuse(_: string, message: string): never {
  throw new Error(message);
}

test('escapes texts and attributes so that an XML parser returns the same elements', () => {
  fc.assert(
    fc.property(TEXT, TEXT, TEXT, (title, text, color) => {
      const shapes: SvgShape[] = [
        { tag: 'text', attributes: { fill: color }, text },
        { tag: 'circle', attributes: { r: 1 }, text },
        { tag: 'path', attributes: { d: 'M0 0' } },
      ];
      const file = svgFile({ width: 10, height: 20, title, shapes }, color);
      const svg = new DOMParser({ onError: refuse }).parseFromString(file, 'image/svg+xml')
        .documentElement!;
      const children = Array.from(svg.childNodes);
      const elements = children.filter(({ nodeType }) => nodeType === 1) as unknown as Element[];
      assert.equal(
        elements.map(({ nodeName, textContent }) => [nodeName, textContent]),
        [
          ['title', title],
          ['rect', ''],
          ['text', text],
          ['circle', text],
          ['path', ''],
        ],
      );
      assert.is(elements[2].getAttribute('fill'), color);
      assert.is(elements[3].firstChild!.nodeName, 'title');
    }),
    { seed: 1 },
  );
});

test.run();
