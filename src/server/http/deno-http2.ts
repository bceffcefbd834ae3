let isPatched = false;

/**
 * Keeps Deno from crashing when an HTTP/2 peer leaves. Call it before you open an HTTP/2 server or client. It does
 * nothing on Node.
 *
 * On GOAWAY, Deno 2.9 frees the session inside a callback of nghttp2, which goes on to read it:
 * https://github.com/denoland/deno/issues/36788. This defers `destroy` until nghttp2 has returned. It patches the
 * prototype because grpc-js does not expose its sessions.
 */
export function patchDenoHttp2(): void {
  if (isPatched || !('Deno' in globalThis)) return;
  isPatched = true;
  // Node does not export this class, and a later Deno may not either.
  const { Http2Session } = process.getBuiltinModule('node:http2') as {
    Http2Session?: { prototype: { destroy(...args: unknown[]): void } };
  };
  if (Http2Session === undefined) return;
  const { destroy } = Http2Session.prototype;
  Http2Session.prototype.destroy = function (...args): void {
    process.nextTick(() => destroy.apply(this, args));
  };
}
