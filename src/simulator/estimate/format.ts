const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'];
const STEP = 1024;

/** Formats a number of bytes, such as "1.5 MiB". */
export function bytesText(bytes: number): string {
  let unit = 0;
  let amount = bytes;
  while (amount >= STEP && unit < UNITS.length - 1) {
    amount /= STEP;
    unit++;
  }
  return `${unit === 0 ? countText(amount) : rounded(amount)} ${UNITS[unit]}`;
}

/** Formats a number of cores, such as "0.25 cores". */
export function coresText(cores: number): string {
  return `${rounded(cores)} ${cores === 1 ? 'core' : 'cores'}`;
}

/** Formats an estimated time, such as "40 s", "3 min" or "2.5 h". */
export function secondsText(seconds: number): string {
  if (seconds < 1) return `${rounded(seconds)} s`;
  if (seconds < 100) return `${Math.round(seconds)} s`;
  if (seconds < 100 * 60) return `${Math.round(seconds / 60)} min`;
  if (seconds < 48 * 3600) return `${rounded(seconds / 3600)} h`;
  return `${rounded(seconds / (24 * 3600))} days`;
}

/** Formats a whole number with commas as thousands separators. */
export function countText(count: number): string {
  return Math.round(count).toLocaleString('en');
}

/** Rounds to two significant digits, or to a whole number for amounts of 10 and above. */
function rounded(amount: number): string {
  if (amount === 0) return '0';
  return amount >= 10 ? countText(amount) : String(Number(amount.toPrecision(2)));
}
