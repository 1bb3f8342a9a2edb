# and accounting gets no export any more.
kubectl -n shop delete cronjob export
