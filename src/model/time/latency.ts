import { keyOf, Purpose, pairWord } from '../../base/random/index.ts';
import { slotOf } from '../../graph/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import type { Latency } from './settings.ts';

/** Returns the one-way delay from a node to another, in whole microseconds. Throws if there is no link between them. */
export type Delay = (from: number, to: number) => number;

/** Returns the delays of a repetition (from 1). */
export function createDelay(
  configuration: Pick<HostConfiguration, 'graph' | 'graphWords' | 'seed'>,
  latency: Latency,
  repetition: number,
): Delay {
  switch (latency.kind) {
    case 'constant':
      return () => latency.delay;
    case 'uniform': {
      const { k0, k1 } = keyOf(configuration, Purpose.latency, repetition);
      const { low, high } = latency;
      const step = (high - low + 1) / 2 ** 32;
      return (from, to) => low + Math.floor(step * (pairWord(k0, k1, from, to) >>> 0));
    }
    case 'edges':
      return (from, to) => {
        const slot = slotOf(configuration.graph, from, to);
        if (slot !== -1) return latency.delays[slot];
        throw new Error(`node ${to} is no neighbor, and latency edges has no delay for it`);
      };
    case 'regions': {
      const { count, delays, regionOf } = latency;
      return (from, to) => delays[regionOf[from] * count + regionOf[to]];
    }
    case 'distance':
      return createDistanceDelay(latency.latitudes, latency.longitudes);
  }
}

/** The mean radius of the Earth, 6,371 km, at 200 km per millisecond. */
const RADIUS = 6371 * 5;

function createDistanceDelay(latitudes: Float64Array, longitudes: Float64Array): Delay {
  const x = latitudes.map((latitude, node) => cosine(latitude) * cosine(longitudes[node]));
  const y = latitudes.map((latitude, node) => cosine(latitude) * cosine(longitudes[node] - 90));
  const z = latitudes.map((latitude) => cosine(latitude - 90));
  const length = (a: number, b: number, c: number) => Math.sqrt(a * a + b * b + c * c);
  return (from, to) => {
    const apart = length(x[from] - x[to], y[from] - y[to], z[from] - z[to]);
    const together = length(x[from] + x[to], y[from] + y[to], z[from] + z[to]);
    // This form is accurate for near points and for opposite ones.
    return Math.round(RADIUS * 4 * arctangent(apart / (2 + together)));
  };
}

// The trigonometry of `Math` may differ between runtimes, so these two use only what IEEE 754 defines to the last bit.

/** Computes the cosine of -360 to 360 degrees. */
function cosine(degrees: number): number {
  const angle = (degrees * Math.PI) / 180;
  let sum = 1;
  for (let term = 44; term > 0; term -= 2) sum = 1 - (sum * angle * angle) / (term * (term - 1));
  return sum;
}

/** Computes the arctangent of 0 to 1, from the series for half the angle. */
function arctangent(tangent: number): number {
  const half = tangent / (1 + Math.sqrt(1 + tangent * tangent));
  let sum = 0;
  for (let term = 27; term > 0; term -= 2) sum = 1 / term - half * half * sum;
  return 2 * half * sum;
}
