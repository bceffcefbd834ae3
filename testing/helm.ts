import { execFileSync } from 'node:child_process';

const MODULE = 'helm.sh/helm/v4/cmd/helm@v4.3.2';
let path: string | null = null;

/** Returns the path of Helm: HELM_BIN, or else our version, which is built first if it is missing. */
export function helm(): string {
  path ??=
    process.env.HELM_BIN ?? execFileSync('testing/go-tool', [MODULE], { encoding: 'utf8' }).trim();
  return path;
}
