// node e2e/package/kubernetes-client.ts PACKAGE: runs the tests of kubeconfigs and of pods/exec with the part of the
// Kubernetes client that an installed package has.
import { globSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';

const [chunk] = globSync(`${process.argv[2]}/src/base/chunks/client-node-*.js`);
const { href: url } = pathToFileURL(chunk);
registerHooks({
  resolve: (specifier, context, next) =>
    specifier === '@kubernetes/client-node'
      ? { url, shortCircuit: true }
      : next(specifier, context),
});
await import('../../src/kubernetes/api/cases.test.ts');
