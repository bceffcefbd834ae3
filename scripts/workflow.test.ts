// Runs the needs of each job of GitHub's workflow with a bare PATH and an empty cache. The PATH has only the programs
// of the runner and of the job's steps. They are stand-ins that download nothing: what counts is that they are there.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { temporaryFolder } from '../testing/temporary-folder.ts';

/**
 * What needs look for and ubuntu-latest has, according to images/ubuntu/Ubuntu2404-Readme.md of actions/runner-images
 * (image 20260816). Go is only among its cached tools.
 */
const ON_RUNNER = 'apt-get cc chromium docker ip kubectl nginx npm python3 rustup ss sudo'.split(
  ' ',
);
/** The programs that actions add. */
const OF_ACTION = {
  'actions/setup-go': ['go'],
  'denoland/setup-deno': ['deno'],
  'mamba-org/setup-micromamba': ['micromamba'],
};
const UTILITIES = 'basename bash cat cp dirname env flock grep mkdir mktemp mv rm'.split(' ');
/** Answers `id -u` and `kubectl version`, and leaves a program wherever it is asked to install one. */
const STAND_IN = `#!/usr/bin/env bash
case $(basename "$0") in id) echo "$USER_ID" ;; kubectl) echo 'Client Version' ;; esac
for folder in "$@" "\${GOBIN%/bin}"; do
  [[ $folder != "$HOME"/.cache/* ]] || { mkdir -p "$folder/bin" && cp "$0" "$folder/bin/pip"; }
done`;
const PROVIDE = `declare -A needs
suite() { needs[$1]=$4; }
. .ci/needs.sh; . .ci/suites.sh
for name; do
  # Outside the checkout, because nothing lies beside GitHub's.
  ! (cd && why_absent \${needs[$name]}) || exit
  for need in \${needs[$name]}; do "need_$need" || exit; done
done`;

const { jobs } = parse(readFileSync('.github/workflows/ci.yml', 'utf8'));
const utilities = execFileSync('bash', ['-c', 'type -P "$@"', '-', ...UTILITIES], {
  encoding: 'utf8',
}).split('\n');

/** Returns the steps that the job of these suites runs. The workflow's expressions are valid JavaScript. */
function stepsOf(suites: string) {
  const evaluate = (expression: string, env = {}) =>
    new Function('matrix', 'env', 'contains', `return ${expression}`)(
      { suites },
      env,
      (text: string, part: string) => text.includes(part),
    );
  const env = { CLUSTER: String(evaluate(jobs.suites.env.CLUSTER.slice(3, -2))) };
  return jobs.suites.steps.filter((step) => evaluate(step.if ?? 'true', env));
}

/** Provides the needs of the suites after these steps. Returns what they printed if one fails or is skipped, or else null. */
function findMissing(suites: string, steps): string | null {
  const home = temporaryFolder();
  const bin = temporaryFolder();
  const added = steps.flatMap(({ uses = '' }) => OF_ACTION[uses.split('@')[0]] ?? []);
  for (const name of ['id', ...ON_RUNNER, ...added])
    writeFileSync(join(bin, name), STAND_IN, { mode: 0o755 });
  for (const [index, name] of UTILITIES.entries()) symlinkSync(utilities[index], join(bin, name));
  const runs = (pattern: RegExp) => steps.some(({ run = '' }) => pattern.test(run));
  const env = {
    HOME: home,
    PATH: bin,
    // Without "PATH=$PATH", sudo would hide the programs that the steps have added.
    USER_ID: runs(/^sudo .*"PATH=\$PATH".* \.ci\/run /) ? '0' : '1001',
    KUBECONFIG: runs(/KUBECONFIG=.*GITHUB_ENV/) ? 'config' : '',
  };
  const script = ['-c', `${PROVIDE}; echo provided`, '-', ...suites.split(' ')];
  const { stdout, stderr } = spawnSync('bash', script, { env, encoding: 'utf8' });
  return stdout.endsWith('provided\n') ? null : stdout + stderr;
}

for (const suites of jobs.suites.strategy.matrix.suites) {
  test(`the job "${suites}" can provide its needs`, () => {
    assert.is(findMissing(suites, stepsOf(suites)), null);
  });
}

for (const [suites, step, said] of [
  ['storage', 'micromamba', 'garage is not on the PATH'],
  ['storage', 'setup-go', 'Go is needed'],
  ['storage', 'sudo', 'as root'],
  ['smoke deploy', 'KUBECONFIG', 'needs a Kubernetes cluster'],
]) {
  test(`the job "${suites}" cannot without its step with ${step}`, () => {
    const others = stepsOf(suites).filter((other) => !JSON.stringify(other).includes(step));
    assert.match(findMissing(suites, others) ?? 'nothing is missing', said);
  });
}

test.run();
