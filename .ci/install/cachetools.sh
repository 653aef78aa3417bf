# shellcheck shell=bash
# A python3 with the library that the caches of the Python client need.
/usr/bin/python3 -c 'import cachetools' 2>/dev/null || add python3-cachetools
python3 -c 'import cachetools' 2>/dev/null || ln -sf /usr/bin/python3 "$cache/bin/"
