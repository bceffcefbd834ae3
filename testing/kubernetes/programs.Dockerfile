# Our image with a WASI module, as a user would build it. See e2e/kubernetes/programs.ts.
FROM localhost/gossip:dev
COPY mine.wasm /programs/
