/**
 * Generates the token that identifies a measurement (the live runs of one command), so that repeating the command gives
 * a distinct simulation. The token is part of the spec, so it affects the simulation id.
 */

/**
 * Generates the token of a new measurement, such as 20261227-105432-ab12cd34. Tokens start with the UTC time, so they
 * sort chronologically.
 *
 * @param uuid a UUID that supplies the last eight digits; by default they are random
 */
export function drawMeasurement(now = new Date(), uuid?: string): string {
  const time = now.toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
  // Browsers have crypto.randomUUID only in secure contexts.
  const [random] = crypto.getRandomValues(new Uint32Array(1));
  return `${time}-${uuid?.slice(0, 8) ?? random.toString(16).padStart(8, '0')}`;
}

/**
 * Checks whether a token has the generated format, and therefore contains a timestamp. Users may also choose their own
 * names for measurements.
 */
export function isDrawnMeasurement(token: string): boolean {
  return /^\d{8}-\d{6}-[0-9a-f]+$/.test(token);
}
