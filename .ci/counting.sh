# Functions with which .ci/run counts its checks. Counts are in the file $work/counts, because some checks run in the
# background. The output of commands is in the folder $work.

# count PASSED FAILED: adds to the counts, under the caller's $name.
count() { echo "$1 $2 $name" >>"$work/counts"; }

# counted: prints how many checks have passed and failed so far.
counted() { awk '{ passed += $1; failed += $2 } END { print passed + 0, failed + 0 }' "$work/counts"; }

# failures: prints the names of all that have failed so far.
failures() { sed -nE 's/^[0-9]+ [1-9][0-9]* /failed: /p' "$work/counts"; }

# check NAME COMMAND…: counts a command, and prints its output only if it fails.
check() {
  local name=$1 begin=$SECONDS log
  log=$(mktemp -p "$work")
  shift
  if "$@" >"$log" 2>&1 </dev/null; then
    count 1 0
    echo "ok    $name ($((SECONDS - begin)) s)"
  else
    count 0 1
    printf '%s\n' "FAIL  $name ($((SECONDS - begin)) s)" "$(tail -n 60 "$log" | sed 's/^/      /')"
  fi
}

# suite NAME COMMAND…: counts each test of a test run. A run that does not print its totals counts as failed.
suite() {
  local name=$1 log="$work/$1.log" begin=$SECONDS total good
  shift
  "$@" >"$log" 2>&1 </dev/null
  local code=$?
  total=$(sed 's/\x1b\[[0-9;]*m//g' "$log" | sed -n 's/^ *Total: *//p' | tail -n 1)
  good=$(sed 's/\x1b\[[0-9;]*m//g' "$log" | sed -n 's/^ *Passed: *//p' | tail -n 1)
  echo "tests $name: ${good:-0} of ${total:-?} passed, exit $code ($((SECONDS - begin)) s)"
  if [ -z "$total" ] || [ "$total" = 0 ]; then
    count 0 1
    tail -n 60 "$log"
    return
  fi
  count "$good" $((total - good))
  if [ "$code" != 0 ] && [ "$total" = "$good" ]; then count 0 1; fi
  # uvu prints a failed test where it ran, far above the last lines.
  if [ "$code" != 0 ]; then sed 's/\x1b\[[0-9;]*m//g' "$log" | awk '/^ *FAIL /{left=40} left-->0'; tail -n 20 "$log"; fi
  echo "$total" >"$work/$name.total"
}

# lines NAME COMMAND…: counts each line "ok" and "FAIL" of a command. A command that fails without such a line counts as
# failed.
lines() {
  local name=$1 log="$work/$1.lines" begin=$SECONDS code bad
  shift
  "$@" >"$log" 2>&1 </dev/null
  code=$?
  bad=$(grep -c '^FAIL' "$log")
  if [ "$code" != 0 ] && [ "$bad" = 0 ]; then
    bad=1
    tail -n 60 "$log"
  fi
  grep -E -A 10 '^FAIL' "$log"
  count "$(grep -c '^ok' "$log")" "$bad"
  echo "checks $name: $(grep -c '^ok' "$log") ok, $bad failed, exit $code ($((SECONDS - begin)) s)"
}

# missing WHAT: counts a check as failed because something is not installed.
missing() {
  local name=$1
  count 0 1
  echo "FAIL  $1"
}

# start NAME COMMAND…: starts a command in the background; `ended NAME` waits for it.
start() {
  local name=$1
  shift
  "$@" >"$work/$name.said" 2>&1 </dev/null &
  eval "pid_$name=$!"
}

ended() {
  local pid="pid_$1" code
  wait "${!pid}"
  code=$?
  cat "$work/$1.said"
  return $code
}

# once FILE SECONDS: waits until a file exists, at most SECONDS.
once() {
  local seconds=0
  until [ -e "$1" ]; do
    [ $((seconds++)) -lt "$2" ] || { echo "$1 did not exist within $2 s"; return 1; }
    sleep 1
  done
}
