import { once } from 'node:events';
import http from 'node:http';
import https, { type RequestOptions } from 'node:https';

/** For tests: returns the status of a GET, or of a POST of JSON if there is a body. Unlike `fetch`, it can set Host. */
export async function requestStatus(
  url: string,
  { body, ...options }: RequestOptions & { body?: string } = {},
): Promise<number> {
  const request = (url.startsWith('https:') ? https : http).request(url, {
    ...options,
    method: body === undefined ? 'GET' : 'POST',
    headers: { 'content-type': 'application/json', ...options.headers },
    agent: false,
  });
  const [response] = await once(request.end(body), 'response');
  await response.toArray();
  return response.statusCode;
}
