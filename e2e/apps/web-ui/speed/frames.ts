/** Measures the frames of a browser with requestAnimationFrame while the view moves. */
import type { Page } from 'playwright-core';
import { median, quantile } from '../../../../src/base/statistics/index.ts';

/** Times between frames, in milliseconds. */
export type Frames = readonly number[];

/** Users notice frames that take longer than this, in milliseconds. */
const LONG = 50;

/** Moves the slider of the round by one in every frame, back and forth, for this time in milliseconds. */
export function scrub(page: Page, duration: number): Promise<Frames> {
  return page.evaluate((duration) => {
    const slider = document.querySelector<HTMLInputElement>('.timeline [type=range]')!;
    const shown = () => document.querySelector('.moment b')!.textContent!;
    let round = slider.valueAsNumber;
    let way = 1;
    return new Promise<number[]>((resolve, reject) => {
      const frames: number[] = [];
      let first = 0;
      let last = 0;
      requestAnimationFrame(function next(now) {
        if (last === 0) first = now;
        else frames.push(now - last);
        last = now;
        // Without waiting for a frame, the last one would be missing from the measurement.
        if (frames.length > 1 && !shown().startsWith(`round ${round.toLocaleString('en')} `)) {
          reject(new Error(`it shows ${shown()} rather than round ${round}`));
        }
        if (now - first > duration) return resolve(frames);
        if (round + way > Number(slider.max) || round + way < 0) way = -way;
        round += way;
        slider.value = `${round}`;
        slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
        requestAnimationFrame(next);
      });
    });
  }, duration);
}

/** Moves the slider through the first round in this number of frames, so that messages move. */
export function scrubWithin(page: Page, frames: number): Promise<void> {
  return page.evaluate(async (frames) => {
    const slider = document.querySelector<HTMLInputElement>('.timeline [type=range]')!;
    for (let frame = 0; frame < frames; frame++) {
      slider.value = `${0.1 + (0.8 * (frame + Math.SQRT1_2)) / frames}`;
      slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
      await new Promise(requestAnimationFrame);
    }
  }, frames);
}

export async function framesDuring(page: Page, act: () => Promise<void>): Promise<Frames> {
  const frames = await page.evaluateHandle(() => {
    const frames: number[] = [];
    let last = 0;
    const state = { frames, isOver: false };
    requestAnimationFrame(function next(now) {
      if (last > 0) frames.push(now - last);
      last = now;
      if (!state.isOver) requestAnimationFrame(next);
    });
    return state;
  });
  await act();
  return frames.evaluate((state) => {
    state.isOver = true;
    return state.frames;
  });
}

/**
 * Describes the frames: the number per second, the median and the 95th percentile of their durations, and the number of
 * long ones.
 */
export function framesText(frames: Frames): string {
  const total = frames.reduce((sum, frame) => sum + frame, 0);
  const long = frames.filter((frame) => frame > LONG).length;
  return (
    `${((1000 * frames.length) / total).toFixed(1)} frames a second; median ${median(frames).toFixed(1)} ms, ` +
    `95 % within ${quantile(frames, 0.95).toFixed(1)} ms, longest ${Math.max(...frames).toFixed(0)} ms, ` +
    `${long} of ${frames.length} above ${LONG} ms`
  );
}
