import dns, { type LookupOptions } from 'node:dns';
import { isIP } from 'node:net';

/** For tests: a name's addresses, the code of an error, or a promise of either. */
export type Answer = string[] | string | Promise<string[] | string>;

/** For tests: an answer that never comes. */
export const HANGS: Answer = new Promise(() => {});

/** For tests: runs a function while `dns.lookup` gives these answers, which it may change. It gets the queries so far. */
export async function withNames<Result>(
  answers: Record<string, Answer>,
  body: (queries: { name: string; family: unknown }[]) => Promise<Result>,
): Promise<Result> {
  const { lookup } = dns;
  const queries = [];
  dns.lookup = (async (name: string, { family }: LookupOptions, done) => {
    queries.push({ name, family });
    const answer = await (isIP(name) ? [name] : (answers[name] ?? []));
    const found = (Array.isArray(answer) ? answer : [])
      .map((address) => ({ address, family: isIP(address) }))
      .filter((entry) => !family || entry.family === family);
    const code = Array.isArray(answer) ? 'ENOTFOUND' : answer;
    if (found.length > 0) done(null, found);
    else done(Object.assign(new Error(`getaddrinfo ${code} ${name}`), { code }));
  }) as typeof lookup;
  // Like a real lookup, one that hangs keeps the process alive.
  const timer = setInterval(() => {}, 1000);
  try {
    return await body(queries);
  } finally {
    clearInterval(timer);
    dns.lookup = lookup;
  }
}
