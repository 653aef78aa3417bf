# shellcheck shell=bash
# The tools that check and build the Python client. Debian has no ruff, and its mypy is too old.
need cachetools
/usr/bin/python3 -c 'import ensurepip, setuptools, wheel' 2>/dev/null || add python3-venv python3-setuptools python3-wheel
from_conda ruff=0.16.9 ruff
# This release of cachetools has its types. The unit tests also run with it.
from_conda mypy=2.3.0,cachetools=7.2.1 mypy
