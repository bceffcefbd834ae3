import { parseHTML } from 'linkedom';
import { spellFlag } from '../../simulator/model/notation/to-flags.ts';
import { svgText } from './charts/canvas.ts';
import { PAPER } from './charts/palette.ts';
import { createFigures } from './figures.ts';

/** For tests: the data of a report without curves and measures. */
export const NOTHING = { spreads: [], measures: [], command: 'gossip compare', spell: spellFlag };

/** For tests: draws the figure whose name ends with `name`, and reads it by its ticks. */
export function read(comparison, name, { isNarrow = false, ...data } = {}) {
  const { answers, overviews, rankings } = createFigures(
    comparison,
    { ...NOTHING, ...data },
    spellFlag,
  );
  const figure = [...answers, ...overviews, ...rankings.flat()].find((one) =>
    one.name.endsWith(name),
  );
  const drawn = figure.draw({
    document: parseHTML('<html></html>').document,
    palette: PAPER,
    isNarrow,
  });
  return { figure, ...readSvg(svgText(drawn)) };
}

/** For tests: reads the marks of a figure by its ticks. */
export function readSvg(svg) {
  const { document } = parseHTML(`<html>${svg}</html>`);
  const all = (selector) => [...document.querySelectorAll(selector)];
  const at = (mark) =>
    mark.hasAttribute('cx')
      ? ['cx', 'cy'].map((key) => Number(mark.getAttribute(key)))
      : mark
          .getAttribute('transform')
          .match(/[\d.]+/g)
          .map(Number);
  const textOf = (text) =>
    [...text.children].map((line) => line.textContent).join(' ') || text.textContent;
  /** Returns the value of a mark on the axis of these ticks, to two digits. */
  const valueAt = (mark, ticks, side, isLog) => placeValue(at(mark), ticks, side, isLog);
  function placeValue(place, ticks, side, isLog = false) {
    const labeled = all(ticks).filter(({ textContent }) => textContent !== '');
    const [[a, from], [b, to]] = [labeled[0], labeled.at(-1)].map((tick) => [
      (isLog ? Math.log : Number)(tick.textContent.replace(',', '')),
      at(tick)[side],
    ]);
    const value = a + ((place[side] - from) * (b - a)) / (to - from);
    return Number((isLog ? Math.exp(value) : value).toPrecision(2));
  }
  const top = Number(all('.frames rect')[0]?.getAttribute('y'));
  const dots = all('.dots > *').filter((dot) => at(dot)[1] >= top);
  const lookOf = (dot) =>
    `${dot.parentNode.getAttribute('stroke')} ${dot.parentNode.getAttribute('fill')} ${dot.getAttribute('d')}`;
  const samples = all('.dots > *').filter((dot) => !dots.includes(dot));
  /** Returns the dots that look like an entry of the legend. */
  function dotsOf(entry) {
    const [x, y] = at(all('.key text').find((text) => textOf(text) === entry));
    const own = samples.findLast((dot) => at(dot)[1] === y && at(dot)[0] < x);
    return dots.filter((dot) => lookOf(dot) === lookOf(own));
  }
  const heights = (entry) => dotsOf(entry).map((dot) => valueAt(dot, '.y-ticks text', 1));
  const texts = (selector) => all(selector).map(textOf);
  /** Returns the corners of the line that has the color of an entry of the legend; heights are whole. */
  function cornersOf(entry, isLog) {
    const color = all('.line')[texts('.key text').indexOf(entry)].getAttribute('stroke');
    const path = all(`.line[stroke="${color}"] path`).at(-1).getAttribute('d');
    return path.match(/[\d.]+,[\d.]+/g).map((corner) => {
      const place = corner.split(',').map(Number);
      const height = Math.round(placeValue(place, '.y-ticks text', 1));
      return [placeValue(place, '.x-ticks text', 0, isLog), Math.abs(height)];
    });
  }
  return { cornersOf, all, at, texts, valueAt, dots, samples, lookOf, dotsOf, heights };
}
