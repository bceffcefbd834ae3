/**
 * The timeout header of a call. Connect can parse it too, but a host answers its first calls without loading Connect.
 */
import { MAX_TIMER_DELAY_MS } from '../../base/runtime/max-timer-delay.ts';

type Headers = Record<string, string | string[] | undefined>;

/** The units of grpc-timeout in milliseconds, from gRPC's PROTOCOL-HTTP2.md. */
const UNITS: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};
/** The value of grpc-timeout has at most eight digits. */
const MAX_GRPC_VALUE = 99_999_999;

/**
 * Returns the timeout of a call in milliseconds, or NaN if its header is invalid. Returns Infinity if it has none, or
 * one above the maximum timer delay, which clients send to mean "no deadline".
 */
export function readTimeout(headers: Headers): number {
  const timeoutMs = parseTimeout(headers);
  return timeoutMs > MAX_TIMER_DELAY_MS ? Infinity : timeoutMs;
}

/** Replaces the timeout of a call with a positive number of milliseconds, up to the maximum timer delay. */
export function writeTimeout(headers: Headers, timeoutMs: number): void {
  const ms = Math.ceil(timeoutMs);
  if (!isGrpc(headers)) headers['connect-timeout-ms'] = `${ms}`;
  else headers['grpc-timeout'] = ms > MAX_GRPC_VALUE ? `${Math.ceil(ms / 1000)}S` : `${ms}m`;
}

/** gRPC-web uses the same header as gRPC. */
function isGrpc(headers: Headers): boolean {
  return /^application\/grpc/i.test(`${headers['content-type']}`);
}

function parseTimeout(headers: Headers): number {
  const hasUnit = isGrpc(headers);
  const text = headers[hasUnit ? 'grpc-timeout' : 'connect-timeout-ms']?.toString();
  if (text === undefined) return Infinity;
  const match = (hasUnit ? /^(\d{1,8})([HMSmun])$/ : /^(\d{1,10})$/).exec(text);
  return match === null ? Number.NaN : Number(match[1]) * UNITS[match[2] ?? 'm'];
}
