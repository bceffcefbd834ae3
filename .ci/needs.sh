# What suites need. Each function installs one thing unless it is there, or fails and says how to get it. `.ci/run --list`
# shows the comments.

tools=${XDG_CACHE_HOME:-$HOME/.cache}/gossip-tools
PYTHON_PACKAGES='networkx numpy scipy statsmodels pandas pillow pyarrow'
GOSSIP_DATA=${GOSSIP_DATA:-../shared}
provided=

# provide NEED…: provides each thing once, as a check, and makes it known to the checks that follow.
provide() {
  local need
  for need; do
    [[ "$provided " != *" $need "* ]] || continue
    provided+=" $need"
    # Checks that are running may serve the web UI.
    [ "$need" != page ] || wait
    current=needs run_check by_exit_code "$need" "need_$need"
    case $need in
      deno | wrangler | garage | containers) PATH=$PATH:$tools/$need/bin ;;
      kubectl) has_kubectl || PATH=$tools/kubectl/bin:$PATH ;;
      nginx) PATH=$PATH:/usr/sbin ;;
      python) export PATH=$tools/python/bin:$PATH PYTHON=$tools/python/bin/python ;;
      cluster) [ -n "${KUBECONFIG:-}" ] || PATH=${MINIKLUSTER_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/minikluster}/bin:$PATH ;;
    esac
  done
  return 0
}

# why_absent NEED…: prints the reason and succeeds if one of these things is absent and cannot be installed.
why_absent() {
  if [[ " $* " == *' data '* && ! -d $GOSSIP_DATA ]]; then
    echo 'needs public data that is not in the repository: set GOSSIP_DATA, as docs/project/validation.md says'
  elif [[ " $* " == *' cluster '* && -z ${KUBECONFIG:-} && ! -x ../shared/kube/build ]]; then
    echo 'needs a Kubernetes cluster: set KUBECONFIG, or provide ../shared/kube to create one'
  elif [[ " $* " == *' containers '* && ! -x ../shared/kube/build ]] && ! docker info >/dev/null 2>&1; then
    echo 'needs a Docker engine, or ../shared/kube to create a base image for podman'
  else return 1; fi
}

# from_pypi NAME PACKAGE…: keeps the packages in a virtual environment in the user's cache.
from_pypi() {
  local folder=$tools/$1
  shift
  [ "$(cat "$folder/packages" 2>/dev/null)" = "$*" ] && "$folder/bin/python" -c '' && return
  python3 -m venv --clear "$folder" && "$folder/bin/pip" install --quiet "$@" && echo "$*" >"$folder/packages"
}

# from_conda NAME PACKAGE: keeps a package of conda-forge in the user's cache.
from_conda() {
  [ "$(cat "$tools/$1/packages" 2>/dev/null)" = "$2" ] && return
  command -v micromamba || missing "$1 is not on the PATH: install it, or micromamba, which gets it from conda-forge" || return
  rm -rf "${tools:?}/$1"
  micromamba create --quiet --yes --prefix "$tools/$1" --channel conda-forge "$2" && echo "$2" >"$tools/$1/packages"
}

# from_npm NAME PACKAGE: keeps a package of npm in the user's cache.
from_npm() {
  [ "$(cat "$tools/$1/packages" 2>/dev/null)" = "$2" ] && return
  npm install --global --prefix "$tools/$1" "$2" && echo "$2" >"$tools/$1/packages"
}

from_debian() {
  local root=(env)
  [ "$(id -u)" = 0 ] || root=(sudo -n)
  "${root[@]}" apt-get update -qq &&
    "${root[@]}" DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "$@" ||
    missing "$* could not be installed with apt-get: install it yourself"
}

missing() { echo "$1" && return 1; }

# npm writes this file last, so it shows that all packages are installed.
need_npm() { [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci; }

# Commands build the web UI when they miss it, and two at the same time would remove each other's files.
# need_page: the web UI, which is built again
need_page() { npm run --silent page; }

# need_deno: Deno on the PATH, or else installed from PyPI
need_deno() { command -v deno || from_pypi deno deno; }

# need_denos: the oldest Deno that the docs name and the newest of npm, which are installed from npm and stay off the PATH
need_denos() { from_npm deno-oldest deno@2.9.0 && from_npm deno-newest deno@2.9.6; }

# need_wrangler: Cloudflare's wrangler, which includes workerd, on the PATH, or else installed from npm
need_wrangler() { command -v wrangler || from_npm wrangler wrangler@4.173.1; }

# need_managers: the package managers npm 11, npm 12 and pnpm, which are installed from npm and stay off the PATH
need_managers() { from_npm npm-11 npm@11.21.3 && from_npm npm-12 npm@12.2.3 && from_npm pnpm pnpm@12.31.0; }

# need_python: Python 3; networkx, SciPy, pandas and others are installed from PyPI
need_python() { from_pypi python $PYTHON_PACKAGES; }

# need_chromium: Chromium or Chrome on the PATH, or else installed with apt-get
need_chromium() { command -v chromium chromium-browser google-chrome chrome || from_debian chromium; }

# need_nginx: nginx on the PATH, or else installed with apt-get
need_nginx() { command -v nginx /usr/sbin/nginx || from_debian nginx; }

# need_lua: Lua on the PATH, or else installed with apt-get
need_lua() { command -v lua5.1 lua lua5.4 || from_debian lua5.1; }

# need_faketime: faketime on the PATH, or else installed with apt-get
need_faketime() { command -v faketime || from_debian faketime; }

# need_namespaces: Linux with TUN devices, and Python 3; ip and ss on the PATH, or else installed with apt-get
need_namespaces() {
  [ -c /dev/net/tun ] || missing 'there is no /dev/net/tun: run modprobe tun, or pass the device to the container' || return
  command -v python3 || from_debian python3 || return
  { command -v ip && command -v ss; } || from_debian iproute2
}

# need_go: Go, which builds actionlint, grpcurl, Helm, kstatus and the example programs
need_go() { command -v go || missing 'Go is not on the PATH: install it from https://go.dev/dl'; }

# need_rust: Rust with its target for WASI, which builds an example program
need_rust() {
  command -v rustup || missing 'rustup is not on the PATH: install it from https://rustup.rs' || return
  rustup target add wasm32-wasip1 && rustup component add rustfmt
}

# need_cc: a C compiler
need_cc() { command -v cc || from_debian gcc; }

# need_minio: a MinIO server in MINIO_BIN or on the PATH, or else built with Go (4 minutes, once)
need_minio() { testing/minio-server; }

# need_garage: the S3 server Garage on the PATH, or else installed from conda-forge with micromamba
need_garage() { command -v garage || from_conda garage garage=2.2.0; }

# need_kubectl: kubectl on the PATH, or else installed from conda-forge
need_kubectl() { has_kubectl || from_conda kubectl kubernetes-client; }

# The kubectl of Google Cloud is a dispatcher, which sends requests of its own.
has_kubectl() { kubectl version --client 2>/dev/null | grep '^Client Version' | grep -qv dispatcher; }

# need_cluster: the cluster that KUBECONFIG names, with the images of deploy/try, or else one of ../shared/kube (10 minutes, once)
need_cluster() {
  [ -z "${KUBECONFIG:-}" ] || { kubectl version; return; }
  ../shared/kube/build && testing/minio-image
}

# need_containers: Docker with Compose, or else root, Go, podman from apt-get, Compose from conda-forge, and the base image of ../shared/kube
need_containers() {
  ! docker info >/dev/null 2>&1 || { docker compose version; return; }
  need_root && from_conda containers docker-compose && ../shared/kube/build && testing/minio-image || return
  { command -v podman && command -v dnsmasq; } ||
    from_debian podman golang-github-containernetworking-plugin-dnsname dnsmasq-base
}

# need_root: the user root, to mount a small disk or to create network namespaces
need_root() { [ "$(id -u)" = 0 ] || missing 'run this suite as root: sudo -E env "PATH=$PATH" .ci/run SUITE'; }

# need_data: public runs and networks in the folder that GOSSIP_DATA names; see docs/project/validation.md
need_data() { ls -d "$GOSSIP_DATA"/{published,sirocchi/open.csv,networks}; }
