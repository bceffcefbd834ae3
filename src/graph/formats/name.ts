import { inputError } from '../../base/errors/index.ts';

const part = '[a-z0-9](?:[-a-z0-9]*[a-z0-9])?';
const subdomain = new RegExp(`^${part}(?:\\.${part})*$`);
const longest = 253;

/**
 * Checks the name of a resource. It becomes a folder and a Kubernetes name, so it must be a DNS-1123 subdomain. Returns
 * the problem as the end of a sentence, or null.
 */
export function nameProblem(name: string): string | null {
  if (name.length > longest)
    return `has ${name.length} characters, but a name can have at most ${longest}`;
  if (subdomain.test(name)) return null;
  const reason = name.includes('..')
    ? 'contains ".."'
    : name.includes('/')
      ? 'contains "/"'
      : 'is not a valid name';
  return `${reason}: use lowercase letters, digits, "-" and "."; each part between dots must begin and end with a letter or digit`;
}

/** Derives a graph's name from its file: the name without extension in lowercase, with "-" for invalid characters. */
export function nameFromFile(file: string): string {
  const stem = file
    .replace(/^.*\//s, '')
    .replace(/\.gz$/i, '')
    .replace(/\.[^.]*$/, '');
  const name = stem
    .toLowerCase()
    .replace(/[^a-z0-9.-]/g, '-')
    .slice(0, longest)
    .replace(/-*\.[.-]*/g, '.')
    .replace(/^[.-]+/, '')
    .replace(/[.-]+$/, '');
  if (nameProblem(name) === null) return name;
  throw inputError(
    `the graph is named after its file, but "${stem}" has no letter a-z or digit: rename the file`,
    { place: file },
  );
}
