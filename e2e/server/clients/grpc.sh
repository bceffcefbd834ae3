#!/usr/bin/env bash
# e2e/server/clients/grpc.sh [COMMAND…]: tests a running `gossip node`, started by COMMAND (default: node bin/gossip.js), with
# independent clients: grpcurl, which only uses reflection, and Python's grpcio with a stub that grpcio-tools generates
# from the published proto. grpcurl and curl offer values, and grpcurl puts an entry and sets tags. grpcurl also plays a round of gossip.v1, which grpcio reads
# through reflection. Then it runs mixed-nodes.ts. If Deno is installed, it tests `deno serve` with the same handlers,
# and runs connections.ts and rejections.ts.
# It installs the clients into a separate folder, and exits with 1 if anything fails.
set -euo pipefail
cd "$(dirname "$0")/../../.."
export PATH="$PWD/node_modules/.bin:$PATH"
gossip=("$@")
[ $# -gt 0 ] || gossip=(node bin/gossip.js)
work=$(mktemp -d)
children=()
# Each run has its own addresses, and ports below those that the system hands out to other programs.
net=127.$((1 + $$ % 250)).$((RANDOM % 250))
finish() {
  for child in ${children[@]+"${children[@]}"}; do kill "$child" 2>/dev/null || true; done
  chmod -R u+w "$work"
  rm -rf "$work"
}
trap finish EXIT

failed() {
  echo "FAIL  $*" >&2
  exit 1
}

# same WHAT EXPECTED COMMAND…: compares the output of a command, without white space.
same() {
  local what=$1 expected=$2 printed
  shift 2
  printed=$("$@" 2>&1 | tr -d ' \n') || failed "$what: $printed"
  [ "$printed" = "$(tr -d ' \n' <<<"$expected")" ] || failed "$what: got $printed, not $expected"
  echo "ok    $what"
}

# start NAME NEIGHBOR VALUE PORT [FLAG…]: starts a node with the address NAME. With JOIN, NEIGHBOR is empty.
start() {
  # An earlier node may have had this name.
  : >"$work/$1.log"
  env HOSTNAME=$1 ${2:+NEIGHBORS=$2} STATE_FILE=none NODE_VALUE=$3 ALGORITHM=default REPETITIONS=1 RANDOM_INITIALIZATION=False \
    "${gossip[@]}" node --port "$4" --peer-port 11091 "${@:5}" 2>"$work/$1.log" &
  listens "$1"
}

# listens NAME: waits until the last started command listens, and stores its process in $started.
listens() {
  started=$!
  children+=("$started")
  for _ in $(seq 1800); do
    ! grep -q '"listening"' "$work/$1.log" || return 0
    sleep 0.1
  done
  failed "$1 does not listen: $(cat "$work/$1.log")"
}

python3 -m venv "$work/venv"
"$work/venv/bin/pip" install --quiet grpcio grpcio-tools grpcio-reflection
grpcurl=$(testing/go-tool github.com/fullstorydev/grpcurl/cmd/grpcurl@v1.9.4 2>"$work/go.log") ||
  failed "grpcurl does not install: $(tail -n 5 "$work/go.log")"

start "$net.2" "$net.3" 7 11051
first=$started
start "$net.3" "$net.2" 3 11052
second=$started

call() { "$grpcurl" -plaintext "$@"; }
services='gossip.Gossip gossip.v1.EntryService gossip.v1.MemberService gossip.v1.NeighborService gossip.v1.NewsService gossip.v1.NodeService gossip.v1.StepService grpc.health.v1.Health grpc.reflection.v1.ServerReflection'
same 'grpcurl list' "$services" call "$net.2:11051" list
same 'grpcurl list gossip.Gossip' \
  'gossip.Gossip.CurrentValue gossip.Gossip.Gossip gossip.Gossip.History gossip.Gossip.Reset gossip.Gossip.StopApplication' \
  call "$net.2:11051" list gossip.Gossip
same 'grpcurl describe' \
  'gossip.ValueEntry is a message: message ValueEntry { int32 participations = 1; int32 value = 2; }' \
  call "$net.2:11051" describe gossip.ValueEntry
same 'grpcurl describe, of an enum value' \
  'gossip.v1.Step.STEP_GOSSIP is an enum value: STEP_GOSSIP = 2;' \
  call "$net.2:11051" describe gossip.v1.Step.STEP_GOSSIP
same 'grpcurl CurrentValue' '{"value": 7}' call "$net.2:11051" gossip.Gossip/CurrentValue
same 'grpcurl Gossip' '{}' call "$net.2:11051" gossip.Gossip/Gossip
same 'grpcurl History' '{"valueEntries": [{"value": 7}, {"participations": 1, "value": 3}]}' \
  call "$net.2:11051" gossip.Gossip/History
same 'grpcurl TakeSteps' "{\"value\": 3, \"nextPartner\": \"$net.3\"}" \
  call -d '{"step": "STEP_CURRENT_VALUE"}' "$net.2:11051" gossip.v1.StepService/TakeSteps
same 'grpcurl health' '{"status": "SERVING"}' call "$net.2:11051" grpc.health.v1.Health/Check
for service in $services; do
  same "grpcurl health of $service" '{"status": "SERVING"}' \
    call -d "{\"service\": \"$service\"}" "$net.2:11051" grpc.health.v1.Health/Check
done

"$work/venv/bin/python" -m grpc_tools.protoc -Iproto/gossip --python_out="$work" --grpc_python_out="$work" gossip.proto
PYTHONPATH="$work" "$work/venv/bin/python" e2e/server/clients/grpcio.py "$net.2:11051" "$net.3:11052" || failed 'Python grpcio'
echo 'ok    Python grpcio'
wait "$first" || failed "the first node left with $?"
wait "$second" || failed "the second node left with $?"
echo 'ok    both nodes exited with 0'

# refused WHAT TEXT COMMAND…: the command fails, and its output has the text.
refused() {
  ! "${@:3}" >"$work/refused" 2>&1 && grep -q "$2" "$work/refused" || failed "$1: $(cat "$work/refused")"
  echo "ok    $1"
}

offer=gossip.v1.NewsService/OfferValue
token=(-H 'gossip-token: secret')
# curl_offer VALUE [FLAG…]
curl_offer() {
  curl --silent --show-error --fail-with-body --max-time 120 -H 'Content-Type: application/json' -d "{\"value\": $1}" \
    "${@:2}" "http://$net.6:11055/$offer"
}
# stop_node [FLAG…]
stop_node() {
  same 'grpcurl StopApplication' '{}' call "$@" "$net.6:11055" gossip.Gossip/StopApplication
  wait "$started" || failed "the node with a period left with $?"
}

peer_token=0123456789abcdef
GOSSIP_PERIOD=1h PEER_TOKEN=$peer_token start "$net.6" "$net.7" 7 11055 --host "$net.6"
refused 'OfferValue is refused to a foreign page whose name resolves to the node' 403 \
  curl_offer -1 -H 'Origin: http://other.example' -H 'Host: other.example'
same 'curl OfferValue without a token' '{"value": 5}' curl_offer 5
stop_node

# As its own seed, it founds a cluster, and so takes entries.
JOIN=$net.6 PEER_HOST=$net.6 PEER_TOKEN=$peer_token REQUIRE_TOKEN=True GOSSIP_TOKEN=secret start "$net.6" '' 7 11055 --host "$net.6"
refused 'curl OfferValue needs the token' unauthenticated curl_offer -1
refused 'grpcurl OfferValue needs the token' Unauthenticated call -d '{"value": -1}' "$net.6:11055" $offer
refused 'grpcurl OfferValue needs a value' InvalidArgument call "${token[@]}" "$net.6:11055" $offer
refused 'grpcurl Gossip is refused with a period' FailedPrecondition call "${token[@]}" "$net.6:11055" gossip.Gossip/Gossip
same 'curl OfferValue' '{"value": 5}' curl_offer 5 "${token[@]}"
same 'grpcurl OfferValue' '{"value": 0}' call "${token[@]}" -d '{"value": 0}' "$net.6:11055" $offer
same 'curl OfferValue, of a larger value' '{"value": 0}' curl_offer 5 "${token[@]}"
entries=gossip.v1.EntryService
refused 'grpcurl List needs the token' Unauthenticated call "$net.6:11055" $entries/List
same 'grpcurl Put' '{}' call "${token[@]}" -d '{"key": "k", "value": "v"}' "$net.6:11055" $entries/Put
same 'grpcurl List' '{"entries": [{"key": "k", "value": "v"}]}' call "${token[@]}" "$net.6:11055" $entries/List
members=gossip.v1.MemberService
refused 'grpcurl List of members needs the token' Unauthenticated call "$net.6:11055" $members/List
same 'grpcurl SetTags' '{}' call "${token[@]}" -d '{"tags": {"role": "web"}}' "$net.6:11055" $members/SetTags
same 'grpcurl List of members' '"role": "web" "status": "alive",' \
  grep -E 'role|status' <(call "${token[@]}" "$net.6:11055" $members/List)
stop_node "${token[@]}"

GOSSIP_TOKEN=secret "${gossip[@]}" host --host "$net.5" --port 11054 --peer-port 11091 2>"$work/host.log" &
listens host
host=$started
# to METHOD [JSON]: calls the host as its runner.
to() { call -H 'gossip-token: secret' -d "${2:-{\}}" "$net.5:11054" "gossip.v1.HostService/$1"; }
services='gossip.v1.HostService grpc.health.v1.Health grpc.reflection.v1.ServerReflection'
same 'grpcurl list, of a host' "$services" call "$net.5:11054" list
same 'grpcurl describe, of a host' \
  'gossip.v1.NodeRange is a message: message NodeRange { uint32 first = 1; uint32 end = 2; }' \
  call "$net.5:11054" describe gossip.v1.NodeRange
refused 'a host rejects grpcurl without its token' Unauthenticated call "$net.5:11054" gossip.v1.HostService/Values
pair='"nodes": {"first": 0, "end": 2}'
same 'grpcurl Configure' '{}' to Configure "{\"epoch\": 1, \"graph\": {\"degrees\": [1, 1], \"neighbors\": [1, 0]},
  \"graphWords\": [1, 2, 3, 4], \"seed\": 1, \"memory\": \"MEMORY_NONE\", \"aggregate\": \"AGGREGATE_MINIMUM\",
  \"schedule\": \"SCHEDULE_ASCENDING\", $pair, \"peers\": [{$pair, \"address\": \"$net.5:11091\"}]}"
same 'grpcurl Reset' '{}' to Reset '{"epoch": 1, "repetition": 1, "start": [7, 3]}'
to Play '{"epoch": 1, "repetition": 1, "firstRound": 1, "rounds": 1}' >"$work/played" 2>&1 || failed "Play: $(cat "$work/played")"
same 'grpcurl Values' '{"nodes": [{"value": 3, "participations": 2}, {"node": 1, "value": 3, "participations": 2}]}' to Values
same 'grpcurl History' '{"values": [7, 3]}' to History
same 'grpcurl with a deadline in a year' '{"values": [7, 3]}' \
  call -max-time 31536000 -H 'gossip-token: secret' "$net.5:11054" gossip.v1.HostService/History
# grpcurl prefers v1, so it calls v1alpha only with a proto file.
sed 's/reflection\.v1;/reflection.v1alpha;/' proto/grpc/reflection/v1/reflection.proto >"$work/v1alpha.proto"
call -import-path "$work" -proto v1alpha.proto -d '{"listServices": ""}' "$net.5:11054" \
  grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo >"$work/listed" 2>&1 || failed "v1alpha: $(cat "$work/listed")"
same 'grpcurl list, with v1alpha' 1 grep -c gossip.v1.HostService "$work/listed"
"$work/venv/bin/python" e2e/server/clients/reflection.py "$net.5:11054" secret || failed 'Python grpcio-reflection'
echo 'ok    Python grpcio-reflection'
call -H 'gossip-token: secret' "$net.5:11054" gossip.v1.HostService/Watch >"$work/watched" 2>&1 &
watcher=$!
children+=("$watcher")
GOSSIP_TOKEN=secret "${gossip[@]}" runner --hosts "$net.5:11054" --live --nodes 10 --protocol flood --items 1 --warm-up 0s \
  --duration 2s --repetitions 1 --results "$work/results" >"$work/live" 2>&1 || failed "a live run: $(cat "$work/live")"
same 'grpcurl Stop' '{}' to Stop
wait "$host" || failed "the host left with $?"
echo 'ok    the host exited with 0'
wait "$watcher" || failed "Watch: $(tail -n 5 "$work/watched")"
same 'grpcurl Watch, to the end of a live run' 1 grep -c '"isOver": true' "$work/watched"

node e2e/server/clients/mixed-nodes.ts "$work/venv/bin/python" "$work"

if command -v deno >/dev/null; then
  # Starts the program directly, because killing a wrapper would leave it running.
  deno=$(deno eval 'console.log(Deno.execPath())')
  HOSTNAME=$net.4 NEIGHBORS=$net.2 NODE_VALUE=7 ALGORITHM=default REPETITIONS=1 RANDOM_INITIALIZATION=False \
    PEER_PORT=11091 "$deno" serve --allow-all --host "$net.4" --port 11053 bin/deno-serve.ts >"$work/serve.log" 2>&1 &
  children+=($!)
  for _ in $(seq 1800); do
    ! grep -q Listening "$work/serve.log" || break
    sleep 0.1
  done
  post() { curl --silent --show-error --max-time 120 \
    -H "Content-Type: application/json" -d "{}" "http://$net.4:11053/$1"; }
  same 'deno serve' '{"value":7}' post gossip.Gossip/CurrentValue
  same 'deno serve: StopApplication' '{}' post gossip.Gossip/StopApplication
  wait $! || failed "deno serve left with $?: $(cat "$work/serve.log")"
  echo 'ok    deno serve exited with 0'
  node e2e/server/clients/connections.ts "$work/venv/bin/python" "$grpcurl"
  node e2e/server/clients/rejections.ts "$work/venv/bin/python"
fi
