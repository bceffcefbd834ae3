# The suites of measurements, and of checks at full size. They print figures, and `.ci/run all` leaves them out. Run them
# on a quiet machine.
#   suite NAME GROUPS MINUTES NEEDS COVERS

suite bench-memory long 30 'cc data' 'exchanges per second in memory, beside C, and the times of whole commands'
suite_bench-memory() {
  measure 'rounds and events beside C' npm run --silent bench
  measure 'all rows of rounds' npm run --silent bench -- --rows all --nodes 10000
  measure 'uniform choice, weights and memory on 2^20 and 2^22 nodes' npm run --silent bench -- --rows default,weights,memory --nodes 1048576,4194304
  measure 'the event engine up to a million nodes' npm run --silent bench -- --time
  measure 'timed protocols' npm run --silent bench -- --protocols
  measure 'sir and cascade beside graph-tool and cynetdiff' npm run --silent bench -- --epidemics
  measure 'whole commands of gossip best' npm run --silent bench -- --best
  measure 'strategies that learn' npm run --silent bench -- --learning
  measure 'whole commands, with and without the kernel' node bench/apps/commands.ts
  measure 'pictures, a dense running cluster and the library' node bench/apps/slow-paths.ts
  measure 'measures of graphs beside graphology-metrics' node bench/graph/graphology-metrics.ts
}

suite bench-sockets long 50 'deno minio data' 'exchanges over TCP, and node services with their runner'
suite_bench-sockets() {
  measure 'node services and their runner' npm run --silent bench -- --node-services
  measure 'one exchange' node bench/hosts/transport.ts
}

suite bench-news long 25 '' 'news among node services on their own clocks, beside its prediction, and their heap over ten minutes'
suite_bench-news() {
  measure 'karate and 150 packed nodes, healthy and with a tenth down' node bench/node/news.ts
  measure 'the heap and the missed turns of 1,000 packed nodes' node bench/node/endurance.ts
}

suite bench-entries long 8 'go namespaces root' '50 members beside memberlist: writes, idle costs, a joiner, and 1,000 writes a second'
suite_bench-entries() {
  measure 'members that carry entries, beside memberlist' npm run --silent bench -- --entries
  measure 'Put with STATE_FILE' npm run --silent bench -- --state-file
}

suite bench-members long 60 'go namespaces root' '50 to 2,000 members beside memberlist: failures, writes, zones, joins and idle costs'
suite_bench-members() {
  measure 'failures, writes and joins, beside memberlist' npm run --silent bench -- --members
}

suite bench-live long 4 '' 'messages per second that a live host sustains, beside bare Node'
suite_bench-live() {
  measure 'a live host beside bare Node' node bench/hosts/live.ts
}

suite bench-programs long 5 go 'a Go program as a module: CPU per message beside its native build, memory, and the cost of reads'
suite_bench-programs() {
  measure 'a Go module beside its native build, 200 nodes, and 100 runs' node bench/simulator/programs.ts
  measure 'reads with up to 3,000 items' node bench/simulator/program-reads.ts
}

suite live long 15 'faketime namespaces root' 'live runs beside their predictions, on links that delay, with busy cores, and with a wrong clock'
suite_live() {
  measure '100 nodes on 4 processes, beside the prediction' node e2e/hosts/live/accuracy.ts
  measure 'hosts in network namespaces, on links that delay by 20 ms' node e2e/hosts/live/links.ts
  measure 'items of 128 KiB over real CUBIC, with and without loss' node e2e/hosts/live/blocks.ts --repetitions 3
  measure 'a host whose clock is 5 s ahead' node e2e/hosts/live/clock.ts
  measure 'busy loops on each core' node e2e/hosts/live/busy.ts
}

suite bench-page long 15 'chromium page' 'frames per second, transferred bytes, cost of followers'
suite_bench-page() {
  measure 'frames per second, transferred bytes, cost of followers' node e2e/apps/web-ui/speed.ts
}

suite long-storage long 30 minio 'runners that are killed at 50 moments'
suite_long-storage() {
  measure 'runners are killed at 50 moments each, and resumed' node e2e/storage/killed-and-resumed.ts 50
}

suite long-processes long 20 deno 'hosts that lack files or memory or hang, the memory of node services, and 200 combinations of settings'
suite_long-processes() {
  measure 'the memory of node services in a million exchanges' node e2e/node/node-memory.ts
  measure 'too few files or too little memory, and hosts that hang from 24 moments on' node e2e/hosts/faults.ts
  measure '200 combinations of protocol, schedule, faults and strategy, on processes of Node and Deno and in a second implementation' node e2e/hosts/same-behavior.ts 200
}

suite long-fuzz long 30 'chromium page' 'thousands of random inputs for servers, readers and engines'
suite_long-fuzz() {
  measure 'servers: 20,000 random or hostile inputs, and attacks' node e2e/server/fuzz/run.ts
  measure '20,000 randomly changed archives' env GOSSIP_FUZZ=20000 uvu src/analysis/results 'changed-archives\.test\.ts$'
  measure '20,000 changed files of each kind' env GOSSIP_FUZZ=20000 uvu src '(yaml/yaml|formats/hostile-files|lists/(other-formats|tables))\.test\.ts$'
  measure '20,000 configurations, each played in all ways' env GOSSIP_FUZZ=20000 uvu src '(node/exchange|faults/sum-balance)\.test\.ts$'
  measure '2,000 configurations and 2,000 simulations, with repetitions in lanes and one by one' env GOSSIP_FUZZ=2000 uvu src '(lanes/lanes|executors/execute-lanes)\.test\.ts$'
  measure '300 simulations in lanes in Chromium' node e2e/simulator/lanes-in-browser.ts 300
}

suite long-files long 30 'python data' '100,000 graph files, and measures and families compared with networkx'
suite_long-files() {
  measure '100,000 graphs written by networkx, csv and pandas' node e2e/graph/graph-files.ts 100000 2
  measure 'measures of every node of the published graphs, compared with networkx' node e2e/graph/measures.ts --all examples "$GOSSIP_DATA/published/graphs"
  measure 'Holme-Kim graphs, compared with the published ones' node e2e/graph/published-families.ts
  measure '200 graphs of each random family, compared with 200 new ones of networkx' env GOSSIP_GRAPHS=200 node e2e/graph/families.test.ts
}

suite long-theory long 36 '' 'intervals from a million runs, figures of the theory at full size, all studies in docs/'
suite_long-theory() {
  measure 'coverage of intervals, errors of tests and estimated numbers of runs, from a million runs' node e2e/analysis/statistics/coverage.ts 1000000
  measure 'coverage of intervals in 4,000 studies with `until`' node e2e/analysis/statistics/until.ts 4000
  measure 'all studies in examples/studies, compared with the program' node scripts/studies/write.ts --check
  measure 'published figures of rumors, clocks and averages, from thousands of runs each' env GOSSIP_RUNS=full uvu src '(schedule/clocks|engine/rumors)\.test\.ts$'
  measure 'numbers of the theory under faults, within 1 to 5 %' env GOSSIP_RUNS=full uvu src 'library/fault-theory\.test\.ts$'
}

suite long-audit long 23 '' 'verdicts and headlines on over 4,700 random requests, and how often many more runs contradict them'
suite_long-audit() {
  shown=yes lines 'protocols whose verdict is known' node e2e/analysis/audit/run.ts --relations silent,last-fault,reliable --requests 120
  shown=yes lines 'built-in protocols' node e2e/analysis/audit/run.ts --relations agreement,rows,fixes,epidemics --requests 550 --coverage
  shown=yes lines 'how runs end' node e2e/analysis/audit/run.ts --relations bad-end,end-state,recount --requests 400
  shown=yes lines 'checks against limits' node e2e/analysis/audit/run.ts --relations matching --requests 150
  shown=yes lines 'headlines' node e2e/analysis/audit/run.ts --relations named-rows,brief-headlines --requests 400
  shown=yes lines 'confidence' node e2e/analysis/audit/run.ts --relations confidence --requests 40
  shown=yes lines 'rankings over 20 seeds' node e2e/analysis/audit/run.ts --relations winners --requests 12
}

suite long-libraries long 49 go 'all measured cases of Linux TCP and real libraries, and the real memberlist on up to 64 nodes'
suite_long-libraries() {
  measure 'the measured cases are within their tolerances, and e2e/simulator/real-libraries/comparison/README.md has their numbers' node e2e/simulator/real-libraries/check.ts
  measure 'memberlist beside swim' node e2e/simulator/programs/memberlist.ts all
}

suite long-published long 30 data 'published runs with three seeds and three wrong engines, averaging on 100 networks'
suite_long-published() {
  local seed wrong
  measure 'averaging on 100 community networks, compared with published rates' node e2e/simulator/published/averaging.ts "$GOSSIP_DATA/sirocchi/open.csv"
  measure 'published speed-ups in examples/studies, computed again' bash -c 'node scripts/studies/published.ts && git diff --exit-code scripts/studies/published.json'
  for seed in 1 2 3; do
    measure "published runs, seed $seed" published_ends_in 0 --seed "$seed"
  done
  for wrong in delayed shuffled favor; do
    measure "published runs disagree with a deliberately wrong engine: $wrong" published_ends_in 1 --wrong "$wrong"
  done
}

suite long-kubernetes long 120 'deno go cluster root data' 'thousands of hosts and runs, faults at 20 moments, Helm, Kueue'
suite_long-kubernetes() {
  measure 'the API client, 200 hosts, sweeps of 10,000 runs, causes in the status, lost pods, faults at 20 moments each' e2e/kubernetes/run api many-hosts many-runs causes-in-status lost-pods 'chaos 20'
  measure '400 hosts on a machine of 300 pods' e2e/kubernetes/run 'hosts-in-waves 400'
  measure 'a sweep of 5,000 runs, scraped every 5 s' e2e/kubernetes/run 'metrics 5000'
  measure '1,000 hosts in network namespaces' bash -c 'node build.ts && node e2e/kubernetes/namespaces.ts'
  measure '4,000 hosts on fake nodes' node e2e/kubernetes/fake-nodes.ts
  measure 'the Helm chart' e2e/kubernetes/run chart
  measure 'queues of Kueue' e2e/kubernetes/run kueue
}

# published_ends_in CODE FLAG…: compares our runs with the published ones, and prints the verdict. Code 0: they agree.
published_ends_in() {
  npm run --silent published -- "$GOSSIP_DATA/published" "${@:2}" | tail -n 7
  [ "${PIPESTATUS[0]}" = "$1" ]
}
