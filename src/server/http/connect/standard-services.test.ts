import { fromBinary } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { createClient } from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ServerReflection } from '../../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { testInTime, withNode } from '../../../node/served-node.fixture.ts';

/** Asks a server which file declares a symbol. Returns null if none does. */
async function findFile(baseUrl: string, value: string): Promise<string | null> {
  const { serverReflectionInfo } = createClient(ServerReflection, createGrpcTransport({ baseUrl }));
  const request = { messageRequest: { case: 'fileContainingSymbol' as const, value } };
  const responses = await Array.fromAsync(serverReflectionInfo(createAsyncIterable([request])));
  const { messageResponse } = responses[0];
  if (messageResponse.case !== 'fileDescriptorResponse') return null;
  return fromBinary(FileDescriptorProtoSchema, messageResponse.value.fileDescriptorProto[0]).name;
}

const FILE_OF_SYMBOL = {
  'gossip.Gossip': 'gossip/gossip.proto',
  'gossip.Gossip.Reset': 'gossip/gossip.proto',
  'gossip.ValueEntry': 'gossip/gossip.proto',
  'gossip.ValueEntry.value': 'gossip/gossip.proto',
  'gossip.v1.Step': 'gossip/v1/node.proto',
  'gossip.v1.STEP_GOSSIP': 'gossip/v1/node.proto',
  'gossip.v1.Step.STEP_GOSSIP': 'gossip/v1/node.proto',
  'grpc.health.v1.HealthCheckResponse.SERVING': 'grpc/health/v1/health.proto',
  'grpc.reflection.v1.ServerReflectionRequest.message_request':
    'grpc/reflection/v1/reflection.proto',
  'gossip.STEP_GOSSIP': null,
  'gossip.v1.Step.GOSSIP': null,
  'gossip.v1': null,
};

testInTime('reflection finds each kind of symbol by its full name', () =>
  withNode({}, {}, async (_, url) => {
    const found: Record<string, string | null> = {};
    for (const symbol of Object.keys(FILE_OF_SYMBOL)) found[symbol] = await findFile(url, symbol);
    assert.equal(found, FILE_OF_SYMBOL);
  }),
);

test.run();
