import type { V1PodSpec } from '@kubernetes/client-node';
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { DEPLOYMENT, type Json, type KubeClient } from '../api/index.ts';

/** The settings of an operator. */
export interface OperatorSettings {
  /** The image of all pods. */
  readonly image: string;
  readonly pullPolicy: string | undefined;
  /** The image pull Secrets to use if a Simulation does not specify its own. */
  readonly pullSecrets?: Json<V1PodSpec>['imagePullSecrets'];
  /**
   * When the operator was installed. Simulations created before this time are not run. If null, all Simulations are
   * run.
   */
  readonly installedAt: string | null;
  /** Maximum number of Simulations that run concurrently. */
  readonly simulationsAtOnce: number;
  /** Maximum number of hosts (or workers) of a Simulation. */
  readonly maxHosts: number;
  /** Whether an autoscaler adds machines. If so, the cluster's current capacity does not limit Simulations. */
  readonly autoscaled?: boolean;
  /** Where results go, such as s3://simulations. */
  readonly results: string;
  /** The name of the Secret, in each namespace, that holds the settings of the results storage. */
  readonly storageSecret: string;
  /** Environment variables that runners and workers get from the operator, such as the address for traces. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** The cluster and the settings that an operator works with. */
export interface OperatorContext {
  readonly cluster: KubeClient;
  readonly settings: OperatorSettings;
  /** Aborts in-flight requests. */
  readonly signal: AbortSignal;
}

/** The settings that are read from the operator's Deployment. */
export type InstalledSetting = 'image' | 'pullPolicy' | 'pullSecrets' | 'installedAt';

/**
 * Identifies the operator's own Deployment by namespace and name. If `image` is set, pods use it instead of the
 * Deployment's image.
 */
export interface Installation {
  readonly namespace: string;
  readonly deployment: string;
  readonly image?: string;
}

/**
 * Reads the operator's own Deployment: the image for all pods, how to pull it, and when the operator was installed.
 *
 * @throws GossipError `input` if there is no Deployment and no image is given
 */
export async function readInstallation(
  cluster: KubeClient,
  { namespace, deployment: name, image }: Installation,
): Promise<Pick<OperatorSettings, InstalledSetting>> {
  const deployment = await cluster.get(DEPLOYMENT, { namespace, name });
  const containers = deployment?.spec?.template.spec?.containers ?? [];
  const operatorContainer =
    containers.find((container) => container.name === 'operator') ?? containers[0];
  const found = image ?? operatorContainer?.image;
  if (found === undefined) {
    throw inputError(
      msg`cannot determine the image for hosts, because there is no Deployment ${name} in the namespace ${namespace}; set ${setting('deployment')} or ${setting('image')}`,
    );
  }
  return {
    image: found,
    pullPolicy: operatorContainer?.imagePullPolicy,
    pullSecrets: deployment?.spec?.template.spec?.imagePullSecrets,
    installedAt: deployment?.metadata?.creationTimestamp ?? null,
  };
}
