# shellcheck shell=bash
# A Python with the libraries of a Django site. The Django of Debian is too old.
libraries=python=3.12,django=5.2,gunicorn,psycopg,cachetools
from_conda $libraries
ln -sf "$cache/conda/${libraries//[=,]/-}/bin/python3" "$cache/bin/django-python"
