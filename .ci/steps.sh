# Sourced by .ci/run and .ci/all, in the course's root: runs named steps, and counts their tests.
# shellcheck shell=bash
export CI=true
# Extra certificates cost each Node process 0.2 s at startup, and the tests start many. Only npm
# uses the network, and it ignores these certificates if it has a file of its own.
cafile=$(npm config get cafile)
if [ -f "$cafile" ]; then
  export npm_config_cafile=$cafile
  unset NODE_EXTRA_CA_CERTS
fi
passed=0
failed=0
trap 'exit 130' INT

# Usage: step NAME COMMAND...
step() {
  local name=$1
  shift
  printf '\n=== %s: %s\n' "$name" "$*"
  if "$@"; then
    passed=$((passed + 1))
  else
    failed=$((failed + 1))
    printf '=== %s FAILED\n' "$name"
    return 1
  fi
}

# A step that runs vitest, and adds its tests to the totals. If `tag` is set, it runs only the tests
# that have this tag.
test_step() {
  local results counts tests_passed tests_failed failed_before=$failed
  results=$(mktemp)
  step "$@" ${tag:+"--tagsFilter=$tag"} --reporter=default --reporter=json "--outputFile.json=$results"
  counts=$(node .ci/count-tests.mjs "$results" ${tag:+"$tag"})
  read -r tests_passed tests_failed <<<"${counts:-0 1}"
  passed=$((passed + tests_passed))
  failed=$((failed + tests_failed))
  rm -f "$results"
  [ "$failed" -eq "$failed_before" ]
}

# A tool that is missing fails the run: no test may be skipped for it.
install_tools() {
  [ "$(uname)" != Linux ] || step tools .ci/install-tools
}

finish() {
  printf '\n%d passed, %d failed\n' "$passed" "$failed"
  exit $((failed > 0))
}
