import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Test } from 'uvu';

/** For tests: sets KUBECONFIG so that tests use no cluster except those that they create. */
export function withoutKubernetes(test: Test): void {
  const { KUBECONFIG } = process.env;
  test.before(() => {
    process.env.KUBECONFIG = join(tmpdir(), 'no-kubeconfig');
  });
  test.after(() => {
    if (KUBECONFIG === undefined) delete process.env.KUBECONFIG;
    else process.env.KUBECONFIG = KUBECONFIG;
  });
}
