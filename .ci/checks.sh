# Runs and counts the checks of the suite $current. Checks run in the background, as many at a time as there are cores,
# so each has its own ports and folders. One that changes the checkout, such as a build, runs `alone`.

# Seconds after which a check counts as hanging. It is several times what the slowest one takes on a busy machine.
HANG=3600

# check NAME COMMAND…: counts a command as one check, by its exit code.
check() { in_background by_exit_code "$@"; }

# tests NAME COMMAND…: counts each test of a command that ends in the totals of uvu.
tests() { in_background by_totals "$@"; }

# lines NAME COMMAND…: counts each line "ok" and "FAIL" of a command.
lines() { in_background by_lines "$@"; }

# alone check|tests|lines NAME COMMAND…: waits for all checks, and then for this one.
alone() {
  wait
  "$@"
  wait
}

# measure NAME COMMAND…: runs a command alone and without a time limit, and shows all that it prints.
measure() {
  wait
  printf '\n== %s\n' "$1"
  HANG=0 shown=yes alone check "$@"
}

# skip NAME REASON: lists a check that cannot run on this machine.
skip() { echo "skipped: $current: $1: $2" >>"$work/skipped"; }

# begin_checks: creates the folder $work, which has the counts and the output of commands.
begin_checks() {
  work=$(mktemp -d)
  export work
  : >"$work/counts"
  : >"$work/skipped"
  trap 'rm -rf "$work"' EXIT
  # `timeout` has its own process group, which Ctrl-C does not reach. It passes a signal on to all that it started.
  trap 'for job in $(jobs -rp); do pkill -P "$job" -x timeout; done; wait; exit 130' INT TERM
}

# end_checks: waits for all checks, and prints the skipped checks and the totals. Fails if a check has failed.
end_checks() {
  wait
  printf '\n%s\n' 'slowest checks:'
  sort -rn "$work/counts" | awk -F '\t' 'NR <= 5 { printf "%6d s  %s: %s\n", $1, $4, $5 }'
  cat "$work/skipped"
  awk -F '\t' -v seconds=$SECONDS '
    { passed += $2; failed += $3 }
    $3 > 0 { print "failed: " $4 ": " $5 }
    END { printf "took %d s\n%d passed, %d failed\n", seconds, passed, failed; exit (failed > 0) }' "$work/counts"
}

in_background() {
  while [ "$(jobs -rp | wc -l)" -ge "$(nproc)" ]; do wait -n; done
  run_check "$@" &
}

# run_check COUNTER NAME COMMAND…: runs a check, and counts it. The counter reads $log and $code, sets $passed and
# $failed, and prints what went wrong.
run_check() {
  local counter=$1 name=$2 begin=$SECONDS log code passed failed verdict='ok  '
  shift 2
  log=$(mktemp -p "$work")
  if [ -n "${shown:-}" ]; then
    timeout "$HANG" bash -c '"$@"' - "$@" </dev/null 2>&1 | tee "$log"
    code=${PIPESTATUS[0]}
  else
    timeout -k 30 "$HANG" bash -c '"$@"' - "$@" </dev/null >"$log" 2>&1
    code=$?
  fi
  [ "$code" != 124 ] || echo "ended after $HANG s, because it seems to hang" >>"$log"
  sed -i 's/\x1b\[[0-9;]*m//g' "$log"
  "$counter" >"$log.wrong"
  # A command that fails without saying where, or that checks nothing, is one failure.
  if [ "$failed" = 0 ] && { [ "$code" != 0 ] || [ "$passed" = 0 ]; }; then
    failed=1
    tail -n 60 "$log" >>"$log.wrong"
  fi
  [ "$failed" = 0 ] || verdict=FAIL
  printf '%s\t%s\t%s\t%s\t%s\n' $((SECONDS - begin)) "$passed" "$failed" "$current" "$name" >>"$work/counts"
  sed -n "s/^skip  */skipped: $current: /p" "$log" >>"$work/skipped"
  local counted=
  [ "$counter" = by_exit_code ] || counted="$passed of $((passed + failed)), "
  # One write, so that the lines of two checks do not mix.
  echo "$(
    echo "$verdict  $current: $name ($counted$((SECONDS - begin)) s)"
    sed 's/^/      /' "$log.wrong"
  )"
}

by_exit_code() { passed=$((code == 0)) failed=0; }

by_totals() {
  local total
  total=$(sed -n 's/^ *Total: *//p' "$log" | tail -n 1)
  passed=$(sed -n 's/^ *Passed: *//p' "$log" | tail -n 1)
  passed=${passed:-0} failed=$((${total:-0} - ${passed:-0}))
  # uvu prints a failed test where it ran, far above the last lines.
  [ "$failed" = 0 ] || { awk '/^ *([0-9]+\/[0-9]+ )?FAIL /{left=40} left-->0' "$log"; tail -n 20 "$log"; }
}

by_lines() {
  passed=$(grep -c '^ok' "$log") failed=$(grep -c '^FAIL' "$log")
  grep -A 30 '^FAIL' "$log" | grep -v '^ok'
}
