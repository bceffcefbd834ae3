/**
 * Creates the official OTLP exporter for the configured protocol. The exporter reads and checks its environment
 * variables itself. Only those are checked here that it would ignore silently, or whose secrets its errors would show.
 */
import { readFileSync } from 'node:fs';
import { Agent, type ClientRequest, type IncomingMessage } from 'node:http';
import { type AgentOptions, Agent as TlsAgent } from 'node:https';
import { BinaryReader } from '@bufbuild/protobuf/wire';
import { type ExportResult, parseKeyPairsIntoRecord } from '@opentelemetry/core';
import type { SpanExporter } from '@opentelemetry/sdk-trace';
import { inputError } from '../../base/errors/index.ts';
import { patchDenoHttp2 } from '../http/deno-http2.ts';
import { listSetVariables, oneOf, otlpNames, readVariable, type Variable } from './variables.ts';

const EXPORTERS = {
  grpc: () => import('@opentelemetry/exporter-trace-otlp-grpc'),
  'http/protobuf': () => import('@opentelemetry/exporter-trace-otlp-proto'),
  'http/json': () => import('@opentelemetry/exporter-trace-otlp-http'),
};
const PROTOCOLS = oneOf('grpc', 'http/protobuf', 'http/json');
/**
 * The default OTLP protocol. The OpenTelemetry specification recommends http/protobuf, but it allows a program to keep
 * a different default for backward compatibility with its users' collectors.
 */
const DEFAULT_PROTOCOL = 'http/json';
/**
 * The default timeout for a collector, in milliseconds. It is short because finished pods wait for the export before
 * they exit.
 */
const DEFAULT_TIMEOUT_MS = 3000;
/** How much of an error response's body is read, in bytes. */
const MAX_ERROR_BODY_BYTES = 65_536;

/**
 * Creates the exporter.
 *
 * @param notice logs variables that are ignored
 * @param failed called with the reason for each failed export; the reason may contain secrets
 * @throws GossipError `input` if the endpoint or a header cannot be used
 */
export async function createExporter(
  endpoint: Variable,
  notice: (text: string) => void,
  failed: (reason: string) => void,
): Promise<SpanExporter> {
  const protocol = readVariable(otlpNames('PROTOCOL'), PROTOCOLS, notice) ?? DEFAULT_PROTOCOL;
  const isGrpc = protocol === 'grpc';
  checkEndpoint(endpoint, isGrpc);
  for (const headers of listSetVariables(otlpNames('HEADERS')))
    checkHeaders(headers, isGrpc, notice);
  if (isGrpc) readVariable(otlpNames('INSECURE'), oneOf('true', 'false'), notice);
  const [ca, cert, key] = ['CERTIFICATE', 'CLIENT_CERTIFICATE', 'CLIENT_KEY'].map((option) =>
    readPemOption(option, notice),
  );
  const hasTimeout = listSetVariables(otlpNames('TIMEOUT')).length > 0;
  let httpError: string | null = null;
  if (isGrpc) patchDenoHttp2();
  const { OTLPTraceExporter } = await EXPORTERS[protocol]();
  const exporter = new OTLPTraceExporter({
    // An option would override the variables.
    timeoutMillis: hasTimeout ? undefined : DEFAULT_TIMEOUT_MS,
    httpAgentOptions: (scheme) =>
      createReportingAgent(scheme, { ca, cert, key }, (text) => {
        httpError = text;
      }),
  });
  return {
    export(spans, done) {
      exporter.export(spans, (result) => {
        if (result.error) failed(httpError ?? describeExportFailure(result));
        httpError = null;
        done(result);
      });
    },
    shutdown: () => exporter.shutdown(),
  };
}

/**
 * Removes from `text` any credentials that are configured as OTLP request headers, because a collector may echo them in
 * an error response.
 */
export function redactSecrets(text: string): string {
  return (
    listSetVariables(otlpNames('HEADERS'))
      .flatMap(({ value }) => Object.values(parseKeyPairsIntoRecord(value)))
      // The secret is the last word of the header value, as in "Bearer TOKEN". Very short values, such as a tenant id
      // of 1, are not redacted, because replacing them could also garble the HTTP status code in the text.
      .map((value) => value.split(' ').at(-1)!)
      .filter((secret) => secret.length > 3)
      .reduce((rest, secret) => rest.replaceAll(secret, '***'), text)
  );
}

/**
 * Rejects an invalid endpoint URL. Without this check, the exporter would silently send to localhost instead. The error
 * message omits the URL, which may contain a password.
 */
function checkEndpoint({ name, value }: Variable, isGrpc: boolean): void {
  const url = URL.parse(isGrpc && !value.includes('://') ? `https://${value}` : value);
  if (/^https?:$/.test(url?.protocol ?? '')) return;
  throw inputError(`${name} must be a URL such as http://collector:${isGrpc ? 4317 : 4318}`);
}

/** Validates headers here, because the libraries' own errors would reveal header values. */
function checkHeaders(
  { name, value }: Variable,
  isGrpc: boolean,
  notice: (text: string) => void,
): void {
  const entries = value.split(',').filter((entry) => entry.trim() !== '');
  const headers = entries.flatMap((entry) => Object.entries(parseKeyPairsIntoRecord(entry)));
  const [names, texts] = isGrpc
    ? [/^[\w.-]+$/, /^[ -~]+$/]
    : [/^[\w!#$%&'*+.^`|~-]+$/, /^[\t -~\x80-\xff]+$/];
  if (headers.some(([key, text]) => !names.test(key) || !texts.test(text))) {
    throw inputError(
      `${name} contains a character that is not allowed in headers: use the form name=value,…`,
    );
  }
  if (headers.length < entries.length) {
    notice(
      `${name} is partly ignored: each entry must be name=value, and a comma within a value must be written as %2C`,
    );
  }
}

function readPemOption(option: string, notice: (text: string) => void): Buffer | undefined {
  const [file] = listSetVariables(otlpNames(option));
  try {
    return file && readFileSync(file.value);
  } catch (error) {
    // Report only the error code. The error's message repeats the value, which may be the private key itself rather
    // than its path.
    const { code } = error as NodeJS.ErrnoException;
    notice(`${file.name} is ignored: it must be the path of a readable PEM file (${code})`);
    return undefined;
  }
}

/**
 * Returns an HTTP agent that reports error responses. The agent is needed because the exporter discards the status and
 * body of a response whenever it retries the request, for example after status 429.
 */
function createReportingAgent(
  scheme: string,
  tls: AgentOptions,
  onErrorResponse: (text: string) => void,
): Agent {
  const agent = (
    scheme === 'http:' ? new Agent({ keepAlive: true }) : new TlsAgent({ keepAlive: true, ...tls })
  ) as Agent & { addRequest(request: ClientRequest, ...rest: unknown[]): void };
  const addRequest = agent.addRequest.bind(agent);
  agent.addRequest = (request, ...rest) => {
    request.prependListener('response', (response: IncomingMessage) => {
      const { statusCode = 0, statusMessage, headers } = response;
      if (statusCode < 300) return;
      let body = Buffer.alloc(0);
      response.on('data', (chunk) => {
        if (body.length < MAX_ERROR_BODY_BYTES) body = Buffer.concat([body, chunk]);
      });
      response.on('end', () => {
        const message = extractErrorMessage(body, headers['content-type'] ?? '').trim();
        onErrorResponse(`${statusCode} ${statusMessage}${message && `: ${message}`}`);
      });
    });
    addRequest(request, ...rest);
  };
  return agent;
}

/**
 * Extracts the message from a google.rpc.Status, which is how collectors report errors. Falls back to the whole body.
 */
function extractErrorMessage(body: Buffer, type: string): string {
  try {
    if (!type.includes('protobuf')) return `${JSON.parse(`${body}`).message ?? body}`;
    const reader = new BinaryReader(body);
    while (reader.pos < reader.len) {
      const [field, wireType] = reader.tag();
      if (field === 2) return reader.string();
      reader.skip(wireType);
    }
    return '';
  } catch {
    return `${body}`;
  }
}

/**
 * Returns the reason for a failed export. gRPC messages already begin with the status code. If a host name resolves to
 * several addresses and all of them refuse the connection, the error has a code but no message.
 */
function describeExportFailure({ error }: ExportResult): string {
  return error?.message || `${(error as NodeJS.ErrnoException).code}`;
}
