# shellcheck shell=bash
from_conda consul=1.7.3 consul
