import type { Coordinates } from 'sigma/types';
import { type NodeColors, rgb } from './colors.ts';

/** The messages of a round that are in flight, for animation. */
export interface Flight {
  /** The exchanges of the round in order, as parallel arrays. */
  readonly exchanges: {
    readonly initiators: ArrayLike<number>;
    readonly partners: ArrayLike<number>;
    readonly initiatorsBefore: ArrayLike<number>;
    readonly partnersBefore: ArrayLike<number>;
    /**
     * Whether a message was lost in each exchange, as a value of the enum `Fate` in host.proto: 0 (nothing lost),
     * `REQUEST_LOST` or `REPLY_LOST`. Present only if faults are simulated.
     */
    readonly fates?: ArrayLike<number>;
  };
  /**
   * The animation's position. The integer part is the number of completed exchanges, and the fractional part is the
   * progress of the next exchange.
   */
  readonly at: number;
  /** Whether all exchanges take effect together, at the end of the round. */
  readonly isAtOnce: boolean;
  /** The aggregate's final value. Messages that carry this value are highlighted. */
  readonly final: number;
}

const REQUEST_LOST = 1;
const REPLY_LOST = 2;
/** The fraction of a round during which a message is visible. */
const VISIBLE_FRACTION = 0.3;
/** The maximum number of exchanges drawn at once. If there are more, an evenly spaced subset is drawn. */
const MAX_DRAWN_EXCHANGES = 800;

/**
 * Draws each exchange as a request from the initiator to its partner, and then a reply. In a round that takes effect at
 * once, they pass each other. `positionOf` returns the position of a node in pixels.
 */
export function drawFlight(
  context: CanvasRenderingContext2D,
  { exchanges, at, isAtOnce, final }: Flight,
  colors: NodeColors,
  size: number,
  positionOf: (node: number) => Coordinates,
): void {
  const { initiators, partners, initiatorsBefore, partnersBefore } = exchanges;
  const count = initiators.length;
  const visibleSpan = isAtOnce ? count : Math.max(1, VISIBLE_FRACTION * count);
  const first = isAtOnce ? 0 : Math.floor(at);
  const end = Math.min(count, Math.ceil(at + visibleSpan));
  const step = Math.max(1, Math.ceil((end - first) / MAX_DRAWN_EXCHANGES));
  // Start at a multiple of `step`, so that the same messages stay visible from frame to frame.
  for (let index = Math.ceil(first / step) * step; index < end; index += step) {
    const passed = isAtOnce ? at / count : 1 - (index + 1 - at) / visibleSpan;
    if (passed <= 0 || passed >= 1) continue;
    const from = positionOf(initiators[index]);
    const to = positionOf(partners[index]);
    const carries = [initiatorsBefore[index] === final, partnersBefore[index] === final];
    const fate = exchanges.fates?.[index] ?? 0;
    if (carries[0] !== carries[1] && fate === 0) {
      context.strokeStyle = rgb(colors.news, 0.55 * Math.sin(Math.PI * passed));
      context.lineWidth = Math.max(1.5, size / 2);
      context.beginPath();
      context.moveTo(from.x, from.y);
      context.lineTo(to.x, to.y);
      context.stroke();
    }
    for (const side of [0, 1]) {
      // A lost request gets no reply.
      if (side === 1 && fate === REQUEST_LOST) continue;
      const isLost = fate === (side === 0 ? REQUEST_LOST : REPLY_LOST);
      const own = isAtOnce ? passed : 2 * passed - side;
      if (own <= 0 || (own >= 1 && !isLost)) continue;
      const part = own >= 1 ? 1 : own * own * (3 - 2 * own);
      const way = isLost ? Math.min(0.5, part) : part;
      const along = side === 0 ? way : 1 - way;
      const x = from.x + (to.x - from.x) * along;
      const y = from.y + (to.y - from.y) * along;
      const color = rgb(carries[side] ? colors.news : colors.edge);
      context.fillStyle = color;
      if (isLost && part >= 0.5) drawCross(context, x, y, size, color);
      else drawDisc(context, x, y, carries[side] ? size : 0.6 * size);
    }
  }
}

/** Fills one disc. Filling discs one at a time is much faster than filling a single path with many discs. */
export function drawDisc(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  radius: number,
): void {
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.fill();
}

/** Marks where a message was lost. */
export function drawCross(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  size: number,
  color: string,
): void {
  context.strokeStyle = color;
  context.lineWidth = Math.max(1.5, size / 2);
  context.beginPath();
  for (const way of [-1, 1]) {
    context.moveTo(x - size, y - way * size);
    context.lineTo(x + size, y + way * size);
  }
  context.stroke();
}
