#!/bin/bash
# Nobody types anything: time passes.
sleep 60
