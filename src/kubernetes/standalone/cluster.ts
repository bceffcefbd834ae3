/** A cluster of nodes that take their own turns in pods, and the names of its objects. */
import type { Variables } from '../../node/variables.ts';
import { LABELS } from '../operator/names.ts';

/** The contents of a ConfigMap, by file name. */
export type Files = Readonly<Record<string, string>>;

/** What the objects of a cluster are built from. */
export interface StandaloneCluster {
  /** The name of the StatefulSet and of the Service for clients. All other names begin with it. */
  readonly name: string;
  /** Default: the one in which the objects are applied. */
  readonly namespace?: string;
  /** Whether the pods mount a Secret with a certificate, with which `args` make them serve HTTPS. */
  readonly tls: boolean;
  readonly image: string;
  /** The arguments of `gossip`, in which $(HOSTNAME) stands for the name of the pod. */
  readonly args: string[];
  readonly replicas: number;
  /** The variables that all pods share. */
  readonly variables: Variables;
  /** The ConfigMaps of the pods. `variables` has a file POD.env for each pod, and `strategies` has custom code. */
  readonly files: { readonly variables?: Files; readonly strategies?: Files };
}

/** Each pod has a label of at most 63 characters, with the name of its StatefulSet and a suffix of up to 11. */
export const MAX_NAME_LENGTH = 52;

/** Checks whether a cluster can have this name. That of a Service must begin with a letter. */
export function isClusterName(name: string): boolean {
  return /^[a-z]([a-z0-9-]*[a-z0-9])?$/.test(name) && name.length <= MAX_NAME_LENGTH;
}

/** Returns the name of the headless Service, under which each pod has the host name POD.SERVICE. */
export function namePeerService(name: string): string {
  return `${name}-peers`;
}

/** Returns the name of the Secret with the tokens, which the user creates. */
export function nameSecret(name: string): string {
  return `${name}-tokens`;
}

/** Returns the name of the Secret with the certificate, which the user creates. */
export function nameTlsSecret(name: string): string {
  return `${name}-tls`;
}

/** The keys of that Secret, as cert-manager writes them too. */
export const TLS_FILES = { cert: 'tls.crt', key: 'tls.key', ca: 'ca.crt' };

/** Returns the DNS names of the Service for clients, and of the pods, whose number may change. */
export function listServiceNames(name: string, namespace = 'default'): string[] {
  const domains = [namespace, `${namespace}.svc`, `${namespace}.svc.cluster.local`];
  const pods = `*.${namePeerService(name)}`;
  return [name, ...domains.flatMap((domain) => [`${name}.${domain}`, `${pods}.${domain}`])];
}

/** Returns the name of a ConfigMap. It has no hash, because kubectl would leave each earlier one behind. */
export function nameConfigMap(name: string, kind: string): string {
  return `${name}-${kind}`;
}

/** Returns the labels of a cluster's objects. They select its pods, so Kubernetes refuses any change to them. */
export function createLabels(name: string): Record<string, string> {
  return {
    [LABELS.name]: 'gossip',
    [LABELS.component]: 'node',
    'app.kubernetes.io/instance': name,
  };
}
