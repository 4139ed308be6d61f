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
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# The folder for vitest's reports.
reports=$scratch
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
  results=$reports/$1-$(date +%s).json
  step "$@" ${tag:+"--tagsFilter=$tag"} --reporter=default --reporter=json "--outputFile.json=$results"
  counts=$(node .ci/count-tests.mjs "$results" ${tag:+"$tag"})
  read -r tests_passed tests_failed <<<"${counts:-0 1}"
  passed=$((passed + tests_passed))
  failed=$((failed + tests_failed))
  [ "$failed" -eq "$failed_before" ]
}

# A tool that is missing fails the run: no test may be skipped for it.
install_tools() {
  [ "$(uname)" != Linux ] || step tools .ci/install-tools
}

# Installing deletes the cached results of tests, so it happens only if the packages or Node differ
# from those of the last time.
install_packages() {
  local stamp=node_modules/.installed-for
  [ -e "$stamp" ] && [ "$(describe_packages)" = "$(cat "$stamp")" ] && return
  step install npm ci && describe_packages >"$stamp"
}

describe_packages() {
  node --version
  git hash-object package-lock.json node_modules/.package-lock.json
}

finish() {
  node .ci/list-slowest-files.mjs "$reports"
  printf '\n%d passed, %d failed\n' "$passed" "$failed"
  exit $((failed > 0))
}
