/**
 * Places each point's label so that it overlaps other labels, points and lines as little as possible. All positions are
 * in pixels.
 */

import { link, type Markish } from '@observablehq/plot';
import { percentText } from '../../answer/format.ts';
import type { Objection } from '../../compare/data/claim.ts';
import type { Estimate } from '../../compare/data/estimate.ts';
import { textWidth } from './canvas.ts';
import { type Box, labels } from './grid.ts';
import type { FigurePalette } from './palette.ts';

/**
 * A point, with the ends of its error bars if it has any. A point with an empty `text` gets no label, but is still an
 * obstacle for other labels.
 */
export interface LabeledPoint {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly across?: readonly [number, number];
  readonly down?: readonly [number, number];
  /** The next point on the same line. */
  readonly next?: { readonly x: number; readonly y: number };
}

const SIZE = 10;
const HEIGHT = 12;
/** The clearance around the center of a symbol. */
const RADIUS = 4.5;
/** The distances to try between a point and its label. At all distances but the first, a leader line connects them. */
const DISTANCES = [6, 14, 24, 36, 50, 68, 90, 120];
/**
 * The directions to try, most legible first: right, left, the diagonals, up and down, and then the directions in
 * between.
 */
const ANGLES = [0, 8, 2, 14, 6, 10, 4, 12, 1, 15, 7, 9, 3, 13, 5, 11].map(
  (at) => (at * Math.PI) / 8,
);
/**
 * The penalties for a label position that conflicts with something else in the figure. They are in pixels, because they
 * are added to the label's distance from its point.
 */
const COST = { text: 10_000, bar: 30, leader: 60, doubt: 25 };

/**
 * Returns the marks of the labels. `isLegible` is true if all labels are near their points and none covers or crosses
 * another.
 */
export function pointLabels(
  given: readonly LabeledPoint[],
  frame: Box,
  { ink, quiet }: FigurePalette,
): { marks: Markish[]; isLegible: boolean } {
  const points = given.filter(({ x, y }) => !Number.isNaN(x + y));
  const taken = points.map((point) => around(point, RADIUS));
  const bars = points.flatMap(({ x, y, across, down, next }) =>
    [
      across && { x1: across[0], x2: across[1], y1: y, y2: y },
      down && { x1: x, x2: x, y1: down[0], y2: down[1] },
      next && { x1: x, y1: y, x2: next.x, y2: next.y },
    ].filter((bar) => bar !== undefined),
  );
  const leaders: Box[] = [];
  const crowd = (point: LabeledPoint) =>
    points.filter(({ x, y }) => Math.hypot(x - point.x, y - point.y) < 40).length;
  // Points in crowded areas have the fewest free positions, so place their labels first.
  const order = points
    .filter(({ text }) => text !== '')
    .map((point) => ({ point, near: crowd(point) }));
  const placed = order
    .sort((a, b) => b.near - a.near)
    .map(({ point }) => {
      const pointBox = around(point, 0);
      const others = taken.filter((box, at) => at >= points.length || !overlap(box, pointBox));
      let best = { cost: Infinity, ...computePlacement(point, 0, 0) };
      for (const distance of DISTANCES) {
        if (best.cost <= distance) break;
        for (const angle of ANGLES) {
          const place = computePlacement(point, distance, angle);
          const { box, leader } = place;
          const isInside =
            box.x1 >= frame.x1 && box.x2 <= frame.x2 && box.y1 >= frame.y1 && box.y2 <= frame.y2;
          const covered =
            taken.filter((obstacle) => overlap(obstacle, box)).length + Number(!isInside);
          const crossed = [
            ...leaders.filter((otherLeader) => crosses(otherLeader, box)),
            ...others.filter((obstacle) => leader && crosses(leader, obstacle)),
          ];
          // Without a leader line, a label must be closer to its point than to any other point.
          const isAmbiguous =
            !leader && points.some((other) => other !== point && overlap(around(other, 9), box));
          const cost =
            distance +
            COST.text * covered +
            COST.leader * crossed.length +
            COST.bar * bars.filter((bar) => crosses(bar, box)).length +
            COST.doubt * Number(isAmbiguous);
          if (cost < best.cost) best = { cost, ...place };
        }
      }
      taken.push(best.box);
      if (best.leader) leaders.push(best.leader);
      return { ...best, point };
    });
  // Text widths are only estimates, so anchor each label on the side that faces its point.
  const texts = (['end', 'middle', 'start'] as const).map((textAnchor, at) => {
    const sideLabels = placed
      .filter(({ side }) => side === at - 1)
      .map(({ box: { x1, x2, y1 }, point: { text } }) => ({
        x: [x2 - 2, (x1 + x2) / 2, x1 + 2][at],
        y: y1 + HEIGHT / 2,
        text,
      }));
    return labels('point-labels', sideLabels, { fill: ink, fontSize: SIZE, textAnchor });
  });
  const ends = { x1: 'x1', x2: 'x2', y1: 'y1', y2: 'y2' };
  return {
    marks: [
      leaders.length === 0
        ? null
        : link(leaders, { ...ends, stroke: quiet, strokeWidth: 0.5, className: 'leaders' }),
      ...texts,
    ],
    isLegible: placed.every(({ cost }) => cost < COST.leader + DISTANCES[1]),
  };
}

/** Returns the caveats to print next to a point so that it is not misread. Empty if there are none. */
export function caveatText(point: Estimate & { readonly objection?: Objection }): string {
  const caveats = [
    shareText(point),
    point.isLowerBound && 'lower bound',
    point.objection?.reason === 'missed-fault' && 'fault not met',
  ];
  return caveats.filter(Boolean).join(', ');
}

/** Returns the detected or delivered share of a point if it is below 100 %, and otherwise an empty string. */
function shareText({ delivered, detected }: Estimate): string {
  if (detected !== undefined) return `${percentText(detected)} detected`;
  return delivered === undefined ? '' : percentText(delivered);
}

/**
 * Returns a note that explains the percentage labels made by `shareText`. Returns false if none of the estimates has
 * such a label.
 */
export function shareSentence(estimates: readonly Estimate[]): string | false {
  const drawn = estimates.filter(
    (estimate) => estimate.value !== null && shareText(estimate) !== '',
  );
  const sentences = [
    drawn.some(({ detected }) => detected === undefined) &&
      'A percentage beside a point is the share that was delivered. It is shown only if it is below 100 %.',
    drawn.some(({ detected }) => detected !== undefined) &&
      'If some crashes went undetected, the point is labeled with the share of crashes that became known to all nodes.',
  ];
  return drawn.length > 0 && sentences.filter(Boolean).join(' ');
}

/**
 * Computes a label's bounding box, its `side` (-1 for left of the point, 0 for centered, 1 for right), and the leader
 * line that connects it to the point.
 */
function computePlacement({ x, y, text }: LabeledPoint, distance: number, angle: number) {
  const right = Math.cos(angle);
  const down = -Math.sin(angle);
  const x2 = x + distance * right;
  const y2 = y + distance * down;
  const width = textWidth(text, SIZE) + 4;
  const side = (part: number) => (Math.abs(part) < 0.5 ? 0 : Math.sign(part));
  const x1 = x2 + ((side(right) - 1) * width) / 2;
  const y1 = y2 + ((side(down) - 1) * HEIGHT) / 2;
  return {
    box: { x1, y1, x2: x1 + width, y2: y1 + HEIGHT },
    side: side(right),
    leader:
      distance > DISTANCES[0] ? { x1: x + RADIUS * right, y1: y + RADIUS * down, x2, y2 } : null,
  };
}

function around({ x, y }: LabeledPoint, radius: number): Box {
  return { x1: x - radius, x2: x + radius, y1: y - radius, y2: y + radius };
}

function overlap(a: Box, b: Box): boolean {
  return a.x1 < b.x2 && b.x1 < a.x2 && a.y1 < b.y2 && b.y1 < a.y2;
}

/**
 * Checks whether a line segment passes through a box. This is the case if the box overlaps the segment's bounding box
 * and has corners on both sides of the line.
 */
function crosses({ x1, y1, x2, y2 }: Box, box: Box): boolean {
  const left = Math.min(x1, x2);
  const top = Math.min(y1, y2);
  if (!overlap({ x1: left, x2: Math.max(x1, x2), y1: top, y2: Math.max(y1, y2) }, box))
    return false;
  const sides = [box.x1, box.x2].flatMap((x) =>
    [box.y1, box.y2].map((y) => (x2 - x1) * (y - y1) > (y2 - y1) * (x - x1)),
  );
  return new Set(sides).size === 2;
}
