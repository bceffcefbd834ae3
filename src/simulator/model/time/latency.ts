import { inputError, msg, setting } from '../../../base/errors/index.ts';
import { deriveStreamKey, Purpose, pairWord } from '../../../base/random/index.ts';
import { slotOf } from '../../../graph/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import type { Latency } from './settings.ts';

/** Returns the one-way delay from one node to another, in whole microseconds. Throws if they have no link. */
export type Delay = (from: number, to: number) => number;

/** Creates the delay function for a repetition (counted from 1). */
export function createDelay(
  configuration: Pick<HostConfiguration, 'graph' | 'graphWords' | 'seed'>,
  latency: Latency,
  repetition: number,
): Delay {
  switch (latency.kind) {
    case 'constant':
      return () => latency.delay;
    case 'uniform': {
      const { k0, k1 } = deriveStreamKey(configuration, Purpose.latency, repetition);
      const { low, high } = latency;
      const step = (high - low + 1) / 2 ** 32;
      return (from, to) => low + Math.floor(step * (pairWord(k0, k1, from, to) >>> 0));
    }
    case 'edges':
      return (from, to) => {
        const slot = slotOf(configuration.graph, from, to);
        if (slot !== -1) return latency.delays[slot];
        throw inputError(
          msg`node ${to} is not a neighbor, and ${setting({ latency: 'edges' })} only defines delays between neighbors`,
        );
      };
    case 'regions': {
      const { count, delays, regionOf } = latency;
      return (from, to) => delays[regionOf[from] * count + regionOf[to]];
    }
    case 'distance':
      return createDistanceDelay(latency.latitudes, latency.longitudes);
  }
}

/** Returns an upper bound on the one-way delay between any two nodes, in microseconds. */
export function maxDelay(latency: Latency): number {
  switch (latency.kind) {
    case 'constant':
      return latency.delay;
    case 'uniform':
      return latency.high;
    case 'edges':
    case 'regions':
      return latency.delays.reduce((max, delay) => Math.max(max, delay), 0);
    case 'distance':
      return Math.ceil(Math.PI * RADIUS);
  }
}

/** The microseconds that a signal needs to travel the Earth's mean radius (6,371 km), at 200 km per millisecond. */
const RADIUS = 6371 * 5;

function createDistanceDelay(latitudes: Float64Array, longitudes: Float64Array): Delay {
  const x = latitudes.map((latitude, node) => cosine(latitude) * cosine(longitudes[node]));
  const y = latitudes.map((latitude, node) => cosine(latitude) * cosine(longitudes[node] - 90));
  const z = latitudes.map((latitude) => cosine(latitude - 90));
  const length = (a: number, b: number, c: number) => Math.sqrt(a * a + b * b + c * c);
  return (from, to) => {
    const apart = length(x[from] - x[to], y[from] - y[to], z[from] - z[to]);
    const together = length(x[from] + x[to], y[from] + y[to], z[from] + z[to]);
    // Compute the great-circle distance. This formula is accurate both for nearby points and for points on opposite
    // sides of the Earth.
    return Math.round(RADIUS * 4 * arctangent(apart / (2 + together)));
  };
}

// The trigonometric functions of `Math` can differ between runtimes, so the two functions below only use operations
// that IEEE 754 specifies exactly.

/** Computes the cosine of an angle from -360 to 360 degrees. */
function cosine(degrees: number): number {
  const angle = (degrees * Math.PI) / 180;
  let sum = 1;
  for (let term = 44; term > 0; term -= 2) sum = 1 - (sum * angle * angle) / (term * (term - 1));
  return sum;
}

/**
 * Computes the arctangent of a value from 0 to 1. It evaluates the Taylor series for half the angle, and doubles the
 * result.
 */
function arctangent(tangent: number): number {
  const half = tangent / (1 + Math.sqrt(1 + tangent * tangent));
  let sum = 0;
  for (let term = 27; term > 0; term -= 2) sum = 1 / term - half * half * sum;
  return 2 * half * sum;
}
