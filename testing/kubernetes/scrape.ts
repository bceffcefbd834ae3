import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { NAMESPACE } from './kubectl.ts';

/** Components whose pods Prometheus scrapes. */
export const COMPONENTS = ['operator', 'page', 'runner', 'worker'] as const;
export type Component = (typeof COMPONENTS)[number];

/** Names of the ports with /metrics in the configuration of Prometheus. */
const PORTS: readonly string[] = parse(
  readFileSync('deploy/monitoring/pods.yaml', 'utf8'),
).spec.podMetricsEndpoints.map(({ port }: { port: string }) => port);

/** The response of a pod. */
export interface Scrape {
  readonly component: Component;
  readonly pod: string;
  /** Status code; 0: no response, because the pod has just started or stopped. */
  readonly status: number;
  readonly text: string;
}

interface Pod {
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
  readonly spec: {
    readonly containers: readonly {
      readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
    }[];
  };
}

/** Scrapes pods through the API server during an action, like Prometheus. */
export async function withScraper<T>(
  action: (scrape: (components: readonly Component[]) => Promise<Scrape[]>) => Promise<T>,
): Promise<T> {
  const proxy = spawn('kubectl', ['proxy', '--port=0'], { stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    const address = await new Promise<string>((resolve, reject) => {
      proxy.stdout.on('data', (said) => {
        const [address] = /127\.0\.0\.1:\d+/.exec(`${said}`) ?? [];
        if (address !== undefined) resolve(address);
      });
      proxy.once('exit', (code) => reject(new Error(`kubectl proxy left with ${code}`)));
    });
    return await action((components) => scrapeAll(address, components));
  } finally {
    proxy.kill();
  }
}

/** Scrapes each running pod of some components once. */
async function scrapeAll(address: string, components: readonly Component[]): Promise<Scrape[]> {
  const pods = `http://${address}/api/v1/namespaces/${NAMESPACE}/pods`;
  const query = new URLSearchParams({
    labelSelector: `app.kubernetes.io/component in (${components})`,
    fieldSelector: 'status.phase=Running',
  });
  // Does not use kubectl, which would need more CPU time than the measured code.
  const { items } = (await (await fetch(`${pods}?${query}`)).json()) as { items: Pod[] };
  return Promise.all(
    items.map(async ({ metadata: { name: pod, labels }, spec }) => {
      const component = labels['app.kubernetes.io/component'] as Component;
      const port = spec.containers[0].ports.find(({ name }) => PORTS.includes(name));
      const response = await fetch(`${pods}/${pod}:${port?.containerPort}/proxy/metrics`);
      const text = await response.text();
      // This is the API server's message for an unreachable pod, which a pod itself never sends.
      const isThere = !/error trying to reach service|not found/.test(text);
      return { component, pod, status: isThere ? response.status : 0, text };
    }),
  );
}
