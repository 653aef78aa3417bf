# shellcheck shell=bash
# The servers and the libraries under which the Python client must work.
need cachetools gunicorn
/usr/bin/python3 -c 'import eventlet, gevent' 2>/dev/null || add python3-eventlet python3-gevent
[ -e /usr/lib/uwsgi/plugins/python3_plugin.so ] || add uwsgi-core uwsgi-plugin-python3
