const COUNT = new Intl.NumberFormat('en');

/** Formats a count: "12,345". */
export function count(value: number | bigint): string {
  return COUNT.format(value);
}

/** Formats a number, such as a mean, with a fixed number of decimals. */
export function decimal(value: number | undefined, digits = 2): string {
  return value === undefined ? '–' : value.toFixed(digits);
}

/** Formats a simulation's timestamp YYYY-MM-DD-HH-MM-SS as YYYY-MM-DD HH:MM. Returns any other string unchanged. */
export function timestampText(timestamp: string): string {
  const [, day, hour, minute] = /^(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-\d\d$/.exec(timestamp) ?? [];
  return day === undefined ? timestamp : `${day} ${hour}:${minute}`;
}
