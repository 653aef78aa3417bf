# shellcheck shell=bash
# For the clients that openapi-generator makes. They need a newer Go and newer Python libraries than those of Debian.
need npm-packages
from_conda go-nocgo=1.26 go
[ -d /usr/share/gocode/src/gopkg.in/validator.v2 ] || add golang-gopkg-validator.v2-dev
libraries=pydantic=2.14,urllib3=2.8,python-dateutil
from_conda $libraries
ln -sf "$cache/conda/${libraries//[=,]/-}/bin/python3" "$cache/bin/python-with-pydantic"
