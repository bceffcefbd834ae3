// A webhook that treats the ids of pods as OpenShift's restricted-v2 does: it refuses a user outside the namespace's range
// and any fsGroup but the first of it, and fills in the first where a pod names none. It logs the pods that it admits.
// It runs in a pod, from a folder with cert.pem and key.pem; its argument is the first id.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';

const FIRST = Number(process.argv[2]);
const RANGE = 10_000;

const [cert, key] = ['cert', 'key'].map((part) =>
  readFileSync(`${import.meta.dirname}/${part}.pem`),
);
createServer({ cert, key }, async (request, response) => {
  const { request: review, ...kind } = await json(request);
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify({ ...kind, response: { uid: review.uid, ...admit(review.object) } }));
}).listen(8443);

function admit({ metadata: { labels = {} }, spec: { securityContext: own, containers } }) {
  const fsGroup = own.fsGroup ?? FIRST;
  const users = containers.map(
    (container) => container.securityContext?.runAsUser ?? own.runAsUser ?? FIRST,
  );
  if (fsGroup !== FIRST || users.some((user) => user < FIRST || user >= FIRST + RANGE)) {
    const message = `runAsUser ${users} or fsGroup ${fsGroup} is not allowed`;
    return { allowed: false, status: { message } };
  }
  const component = labels['app.kubernetes.io/component'] ?? labels['app.kubernetes.io/name'];
  console.log(component, containers[0].envFrom?.[0].secretRef.name ?? '-');
  const patch = [
    { op: 'add', path: '/spec/securityContext/fsGroup', value: fsGroup },
    ...users.map((value, index) => ({
      op: 'add',
      path: `/spec/containers/${index}/securityContext/runAsUser`,
      value,
    })),
  ];
  return { allowed: true, patchType: 'JSONPatch', patch: btoa(JSON.stringify(patch)) };
}
