/** Copies the manual into a package, with the examples and manifests that its commands use. */
import { cpSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';

/** The patterns name the kinds of files, because a checkout may also have secrets and build output in these folders. */
const PATTERNS = [
  '{README,CHANGELOG,SECURITY}.md',
  'CITATION.cff',
  'docs/**/*.{md,svg,png,gif}',
  'examples/**/*.{md,svg,yaml,txt,csv,ts,js,jsonc,py,go,mod,sum,rs,toml,lock}',
  'deploy/**/*.{yaml,json,tpl,example}',
];
const GENERATED_FOLDERS = /\/(target|node_modules|results)\//;
const MAX_IMAGE_BYTES = 150_000;

/** Matches a code block, in which nothing is a link, or else a link or an image. */
const LINK =
  /^ *```[\s\S]*?^ *```|(!?)\[((?:[^[\]]|\[[^[\]]*\])*)\]\(([^)\s]+)\)|<img src="([^"]+)" alt="([^"]*)"[^>]*>/gm;

/**
 * Copies the manual from the current folder.
 *
 * @param others the paths of the package's other files and folders, which pages may link to
 */
export function copyManual(dist: string, others: readonly string[]): void {
  const files = globSync(PATTERNS)
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !GENERATED_FOLDERS.test(file))
    .filter((file) => !/\.(svg|png|gif)$/.test(file) || statSync(file).size <= MAX_IMAGE_BYTES);
  const isShipped = (path: string) =>
    others.some((other) => isWithin(path, other)) || files.some((file) => isWithin(file, path));
  for (const file of files) {
    const copy = posix.join(dist, file);
    mkdirSync(posix.dirname(copy), { recursive: true });
    if (!file.endsWith('.md')) cpSync(file, copy);
    else writeFileSync(copy, unlinkMissing(readFileSync(file, 'utf8'), file, isShipped));
  }
}

/** Replaces the links and images of a page whose targets are not shipped with text that says where they are. */
export function unlinkMissing(
  page: string,
  file: string,
  isShipped: (path: string) => boolean,
): string {
  return page.replace(LINK, (whole, mark, text, href, source, alternative) => {
    const [target] = (href ?? source ?? '').split('#');
    if (target === '' || /^\w+:/.test(target)) return whole;
    const path = posix.join(posix.dirname(file), target).replace(/\/$/, '');
    if (isShipped(path)) return whole;
    const place = `\`${path}\` in the repository`;
    if (mark === '!' || source !== undefined) return `*${text ?? alternative}* (${place})`;
    return path.endsWith(text.replaceAll('`', '')) ? place : `${text} (${place})`;
  });
}

function isWithin(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}
