import {
  createRegistry,
  type DescEnum,
  type DescExtension,
  type DescFile,
  type DescMessage,
  type DescService,
  toBinary,
} from '@bufbuild/protobuf';
import { nestedTypes } from '@bufbuild/protobuf/reflect';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { Code, ConnectError, type ConnectRouter } from '@connectrpc/connect';
import {
  Health,
  HealthCheckResponse_ServingStatus as Status,
} from '../../../base/gen/grpc/health/v1/health_pb.ts';
import {
  ServerReflection,
  type ServerReflectionRequest,
} from '../../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { MAX_TIMER_DELAY_MS } from '../../../base/runtime/max-timer-delay.ts';
import { pause } from '../../../base/runtime/pause.ts';

/** How often `Watch` looks at a status, in milliseconds. */
const WATCH_INTERVAL = 250;

type IsServing = (service: string) => Promise<boolean>;

/**
 * Registers health and reflection for the services that the router has, so call it last.
 *
 * @param stopping aborted when the services are no longer SERVING
 * @param isServing resolves to whether a service is SERVING for the moment. The empty name stands for the process.
 * Default: all are
 */
export function standardServices(
  router: ConnectRouter,
  stopping: AbortSignal,
  isServing?: IsServing,
): void {
  const services = [...router.handlers.map(({ service }) => service), Health, ServerReflection];
  reflectionService(router, [...new Set(services.map(({ file }) => file))]);
  const names = router.handlers.map(({ service }) => service.typeName);
  healthService(router, [...names, Health.typeName], stopping, isServing);
}

/**
 * Registers the service grpc.health.v1.Health.
 *
 * @param services the fully qualified names of the services
 */
function healthService(
  router: ConnectRouter,
  services: readonly string[],
  stopping: AbortSignal,
  isServing?: IsServing,
): void {
  async function findStatus(service: string): Promise<Status> {
    if (service !== '' && !services.includes(service)) return Status.SERVICE_UNKNOWN;
    const serves = (await isServing?.(service)) ?? true;
    return serves && !stopping.aborted ? Status.SERVING : Status.NOT_SERVING;
  }

  const interval = isServing ? WATCH_INTERVAL : MAX_TIMER_DELAY_MS;
  router.service(Health, {
    async check({ service }) {
      const status = await findStatus(service);
      if (status !== Status.SERVICE_UNKNOWN) return { status };
      throw new ConnectError(`there is no service ${service.slice(0, 200)}`, Code.NotFound);
    },
    async *watch({ service }, { signal }) {
      const ended = AbortSignal.any([stopping, signal]);
      for (let sent: Status | undefined; ; await pause(interval, ended)) {
        signal.throwIfAborted();
        const isLast = stopping.aborted;
        const status = await findStatus(service);
        if (status !== sent) yield { status };
        if (isLast) return;
        sent = status;
      }
    },
  });
}

/**
 * Registers the service grpc.reflection.v1.ServerReflection, so that clients need no proto files. The service provides
 * the given files and their imports.
 *
 * The same service is also registered under the older version v1alpha, because Python's client supports only that
 * version. Both versions use the same messages.
 *
 * @param files the proto files that declare the server's services
 */
function reflectionService(router: ConnectRouter, files: readonly DescFile[]): void {
  const all = withImports(files);
  const registry = createRegistry(...all);
  const fileOfSymbol = new Map(
    all.flatMap((file) => listSymbols(file).map((name) => [name, file] as const)),
  );
  const services = files.flatMap((file) => file.services.map(({ typeName }) => typeName));
  const isServed = (name: string): boolean =>
    router.handlers.some(({ service }) => service.typeName === name);

  function answer({ messageRequest: { case: kind, value } }: ServerReflectionRequest) {
    switch (kind) {
      case 'listServices':
        return {
          case: 'listServicesResponse' as const,
          value: { service: services.filter(isServed).map((name) => ({ name })) },
        };
      case 'fileByFilename':
        return fileAnswer(all.find(({ proto }) => proto.name === value));
      case 'fileContainingSymbol':
        return fileAnswer(fileOfSymbol.get(value));
      case 'allExtensionNumbersOfType':
        if (registry.getMessage(value) === undefined) return notFound;
        return {
          case: 'allExtensionNumbersResponse' as const,
          value: { baseTypeName: value, extensionNumber: [] },
        };
      default:
        return notFound; // none of our files declares an extension
    }
  }

  for (const typeName of [ServerReflection.typeName, 'grpc.reflection.v1alpha.ServerReflection']) {
    const parent = { ...ServerReflection, typeName };
    router.rpc(
      { ...ServerReflection.method.serverReflectionInfo, parent },
      async function* (requests) {
        for await (const request of requests) {
          yield {
            validHost: request.host,
            originalRequest: request,
            messageResponse: answer(request),
          };
        }
      },
    );
  }
}

/** Returns the full names of all that a file declares. */
function listSymbols(file: DescFile): string[] {
  return [...nestedTypes(file)].flatMap((type) => [type.typeName, ...listMembers(type)]);
}

function listMembers(type: DescMessage | DescEnum | DescService | DescExtension): string[] {
  const qualify = (scope: string, members: readonly { name: string }[]): string[] =>
    members.map(({ name }) => `${scope}.${name}`);
  switch (type.kind) {
    case 'service':
      return qualify(type.typeName, type.methods);
    case 'message':
      return qualify(type.typeName, [...type.fields, ...type.oneofs]);
    case 'enum': {
      // Protobuf names a value as a sibling of its enum, but grpcurl names it as a member.
      const outer = type.parent?.typeName ?? type.file.proto.package;
      return [outer, type.typeName].flatMap((scope) => qualify(scope, type.values));
    }
    case 'extension':
      return [];
  }
}

const notFound = {
  case: 'errorResponse' as const,
  value: { errorCode: Code.NotFound as number, errorMessage: 'not found' },
};

function fileAnswer(file: DescFile | undefined) {
  if (file === undefined) return notFound;
  return {
    case: 'fileDescriptorResponse' as const,
    value: {
      fileDescriptorProto: withImports([file]).map(({ proto }) =>
        toBinary(FileDescriptorProtoSchema, proto),
      ),
    },
  };
}

/** Returns the given files, followed by all files that they import directly or transitively, without duplicates. */
function withImports(files: readonly DescFile[]): DescFile[] {
  const all = new Set(files);
  for (const file of all) for (const imported of file.dependencies) all.add(imported);
  return [...all];
}
